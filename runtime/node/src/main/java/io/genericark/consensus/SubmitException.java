package io.genericark.consensus;

/** Why a submission has no answer; each subclass tells the caller whether the command may have been applied. */
public abstract sealed class SubmitException extends Exception {
    private static final long serialVersionUID = 1L;

    private SubmitException(String message) {
        super(message);
    }

    /** No leader was found in time, so the command was never sent: it is not applied and never will be. */
    public static final class NoQuorum extends SubmitException {
        private static final long serialVersionUID = 1L;

        public NoQuorum(String message) {
            super(message);
        }
    }

    /** The command is too large for the log: it was never sent, and a retry does not help. */
    public static final class TooLong extends SubmitException {
        private static final long serialVersionUID = 1L;

        TooLong(String message) {
            super(message);
        }
    }

    /** A leader may have taken the command, but no answer came in time: it may be applied already, later, or never. */
    public static final class Indeterminate extends SubmitException {
        private static final long serialVersionUID = 1L;

        Indeterminate(String message) {
            super(message);
        }
    }

    /** This peer was closed or has failed; the command may have been applied, as with {@link Indeterminate}. */
    public static final class Stopped extends SubmitException {
        private static final long serialVersionUID = 1L;

        Stopped(String message) {
            super(message);
        }
    }
}

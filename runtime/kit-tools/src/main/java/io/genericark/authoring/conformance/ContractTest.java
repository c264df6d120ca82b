package io.genericark.authoring.conformance;

/**
 * One promise that every kit makes, and its test. A test starts with the resource out of service and leaves cleaning up to the
 * {@link KitFixture}.
 *
 * @param name selects it on the command line and names it in reports; stable
 * @param sentence what is promised
 * @param trial the test
 */
public record ContractTest(String name, String sentence, Trial trial) {

    /** Tests whether a promise is kept. */
    @FunctionalInterface
    public interface Trial {
        /**
         * Returns when the promise is kept.
         *
         * @return a remark for the author; may be empty
         * @throws Broken when it is not kept
         * @throws NotTried when it cannot be tested
         */
        String on(KitFixture fixture) throws Exception;
    }

    /** The promise is not kept. */
    public static final class Broken extends Exception {
        private static final long serialVersionUID = 1L;

        private final String next;

        /**
         * Describes the failure.
         *
         * @param seen what happened instead
         * @param next what the author should do
         */
        Broken(String seen, String next) {
            super(seen);
            this.next = next;
        }

        String next() {
            return next;
        }
    }

    /** The promise cannot be tested for this kit or on this machine. */
    public static final class NotTried extends Exception {
        private static final long serialVersionUID = 1L;

        NotTried(String why) {
            super(why);
        }
    }
}

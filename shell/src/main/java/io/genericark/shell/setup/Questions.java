package io.genericark.shell.setup;

import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;

/** Asks the user the questions of the setup. */
public interface Questions {
    /**
     * The answer, without spaces around it.
     *
     * @param byDefault what Enter alone means; not shown if empty
     * @throws CommandFailure when the user wants to stop
     */
    String ask(String question, String byDefault);

    void print(String text);

    /** The user has typed Ctrl-C or Ctrl-D. */
    static CommandFailure stopped() {
        return Exit.INTERRUPTED.failure("stopped; nothing was written");
    }
}

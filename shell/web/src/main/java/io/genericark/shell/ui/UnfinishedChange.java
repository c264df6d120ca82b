package io.genericark.shell.ui;

import io.genericark.shell.session.CommandFailure;

/** A change has failed after some of its commands had run. The page keeps its message, which lists the others. */
public final class UnfinishedChange extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final CommandFailure failure;

    public UnfinishedChange(CommandFailure failure) {
        super(failure.getMessage(), failure, false, false);
        this.failure = failure;
    }

    CommandFailure failure() {
        return failure;
    }
}

package io.genericark.aws.vip.snapshot;

/** A text that this version cannot read as a snapshot. The message says where the problem is, why, and what to do. */
public final class UnreadableSnapshotException extends RuntimeException {
    private static final long serialVersionUID = 1;

    UnreadableSnapshotException(String message) {
        super(message);
    }

    UnreadableSnapshotException(String message, Throwable cause) {
        super(message, cause);
    }
}

package io.genericark.admin;

import java.util.OptionalInt;

/** Runs commands of {@code ark} inside a node. The shell provides it as a service. Thread-safe; blocks. */
public interface CommandRunner {
    /** Returns the exit code, or nothing if the client has to run the command itself. Then nothing was printed or changed. */
    OptionalInt run(AdminRequest.Run command, Caller caller, ProtectionCache verdicts);

    /** The client that a command runs for. */
    interface Caller {
        /** Asks the node, with the name and the permission of the client. Thread-safe. */
        AdminReply ask(AdminRequest request);

        /** The permission of the client's socket. */
        Permission permission();

        /** Sends output to the client, which from then on does not run the command itself. */
        void print(AdminReply.Printed output);

        /** Returns when the node has an event after this log index, or after this time. */
        void awaitEvent(long afterIndex, long millis) throws InterruptedException;

        /** True once the client has disconnected, for example after Ctrl-C. */
        boolean isGone();
    }
}

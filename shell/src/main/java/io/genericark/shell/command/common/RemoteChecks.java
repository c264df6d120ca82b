package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.UUID;

/** Waits for a check that runs on another node. */
public final class RemoteChecks {
    private static final long ASK_EVERY_MILLIS = 200;
    /** How many requests in a row may go unanswered, because a busy node may miss one. */
    private static final int ATTEMPTS = 3;

    private RemoteChecks() {}

    public static String newId() {
        return UUID.randomUUID().toString();
    }

    /** Repeats a request until the check is no longer pending. It needs no limit, because the node ends each check at its timeout. */
    public static <T extends AdminReply> T await(Ark ark, AdminRequest.ToNode request, Class<T> expected)
            throws InterruptedException {
        var missed = 0;
        while (true) {
            try {
                var reply = ark.node().order(request, AdminReply.class);
                if (!(reply instanceof AdminReply.Pending)) {
                    return expected.cast(reply);
                }
                missed = 0;
            } catch (CommandFailure e) {
                missed++;
                if (e.exit() != Exit.UNREACHABLE || missed == ATTEMPTS) {
                    throw e;
                }
            }
            ark.console().time().pause(ASK_EVERY_MILLIS);
        }
    }
}

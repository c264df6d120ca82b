package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Has several nodes run a check at the same time, and waits for all of them. Each node ends its check at a timeout. */
public record NodeQuestions(Ark ark) {
    private static final long SHORTEST_PAUSE_MILLIS = 10;
    private static final long LONGEST_PAUSE_MILLIS = 200;

    /** The reply of each node; {@link AdminReply.Failed} for one that is silent, or too old for the request. */
    public SortedMap<NodeId, AdminReply> ask(List<? extends AdminRequest.ToNode> requests) {
        var replies = new TreeMap<NodeId, AdminReply>();
        var missed = new HashSet<NodeId>();
        var open = new ArrayList<AdminRequest.ToNode>(requests);
        for (var pause = SHORTEST_PAUSE_MILLIS; ; pause = Math.min(pause * 3 / 2, LONGEST_PAUSE_MILLIS)) {
            for (var request : open) {
                var reply = reply(request);
                var isFirstMiss = reply instanceof AdminReply.Failed && missed.add(request.node()); // it may be busy
                if (!(reply instanceof AdminReply.Pending) && !isFirstMiss) {
                    replies.put(request.node(), reply);
                }
            }
            open.removeIf(request -> replies.containsKey(request.node()));
            if (open.isEmpty()) {
                return replies;
            }
            pause(pause);
        }
    }

    private AdminReply reply(AdminRequest.ToNode request) {
        try {
            return ark.node().order(request, AdminReply.class);
        } catch (CommandFailure e) {
            if (e.exit() == Exit.INTERRUPTED || e.exit() == Exit.NOT_PERMITTED) {
                throw e;
            }
            return new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, e.message());
        }
    }

    private void pause(long millis) {
        try {
            ark.console().time().pause(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }
}

package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.rehearsal.RehearsedResource;
import io.genericark.shell.session.Exit;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.stream.Collectors;

/** Asks nodes to rehearse, and waits for their results. */
public final class NodeRehearsals {
    private static final long ASK_EVERY_MILLIS = 250;

    private final Ark ark;
    private final long endMillis;

    public NodeRehearsals(Ark ark, Duration longest) {
        this.ark = ark;
        endMillis = ark.console().time().nowMillis() + longest.toMillis();
    }

    /** Returns results that are newer than this call; thread-safe. */
    public List<RehearsedResource> run(NodeId node, SortedSet<Tag> tags) {
        var begun = ark.node().order(new AdminRequest.Rehearse(node, tags), AdminReply.Rehearsed.class);
        var answer = begun;
        while (!Collections.disjoint(answer.pending(), tags)) {
            pause(node);
            answer = ark.node().order(new AdminRequest.Rehearsals(node), AdminReply.Rehearsed.class);
        }
        // a node that restarts forgets what it was asked for
        var outdated = begun.resources().stream()
                .filter(each -> begun.pending().contains(each.tag()))
                .collect(Collectors.toSet());
        return answer.resources().stream()
                .filter(each -> tags.contains(each.tag()) && !outdated.contains(each))
                .toList();
    }

    private void pause(NodeId node) {
        if (ark.console().time().nowMillis() >= endMillis) {
            throw Exit.WAITED_TOO_LONG.failure(
                    "{} is still rehearsing. Next, a little later: ark doctor --deep --last", node);
        }
        try {
            ark.console().time().pause(ASK_EVERY_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }
}

package io.genericark.core.rules.services;

import io.genericark.core.Diagnostic;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.Feature;
import java.util.List;

/**
 * Records the problems that each node has found in advance for a restore there, and announces the new ones.
 *
 * <p>A finding ends with the incarnation that reported it, or when the resource is no longer extended to that node. Findings hold back
 * handovers and delayed switchbacks, so an outdated one would keep a service off a node that has been repaired.
 */
public final class PreflightCommands {

    private PreflightCommands() {}

    public static void report(ClusterTransaction tx, Command.ReportPreflight c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        var resource = Preconditions.knownResource(tx, c.tag());
        if (!resource.priorities().containsKey(c.node())) {
            throw RejectedException.stale("{} is not extended to {}", c.tag(), c.node());
        }
        if (!tx.preflights.differsFrom(c.tag(), c.node(), c.problems())) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        var before = tx.preflights.of(c.tag(), c.node());
        tx.preflights = tx.preflights.with(c.tag(), c.node(), c.problems());
        for (var problem : c.problems()) {
            if (before.stream().noneMatch(problem::isAbout)) {
                tx.warning(c.tag(), announcement(tx, problem), c.tag(), c.node(), problem.message());
            }
        }
        if (c.problems().isEmpty()) {
            tx.info(c.tag(), MessageId.PREFLIGHT_CLEAN, c.tag(), c.node());
        }
    }

    /** The event for a new problem. Events are replicated, so its wording depends on the format level. */
    private static MessageId announcement(ClusterTransaction tx, Diagnostic problem) {
        if (problem.severity() != Severity.ERROR) {
            return MessageId.PREFLIGHT_WARNED;
        }
        return tx.has(Feature.PREFLIGHT_WOULD_FAIL) ? MessageId.RESTORE_WOULD_FAIL : MessageId.PREFLIGHT_FAILED;
    }

    /** Forgets the reports of a node, which end with its incarnation. */
    public static void forget(ClusterTransaction tx, NodeId node) {
        tx.preflights = tx.preflights.without(node);
    }

    public static void forget(ClusterTransaction tx, Tag tag) {
        tx.preflights = tx.preflights.without(tag);
    }

    public static void forget(ClusterTransaction tx, Tag tag, NodeId node) {
        tx.preflights = tx.preflights.with(tag, node, List.of());
    }
}

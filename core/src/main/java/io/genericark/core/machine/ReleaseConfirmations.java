package io.genericark.core.machine;

import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.releases.UnreleasedResources;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.UnreleasedResource;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Applies an operator's confirmation that a resource which a node could not release no longer runs there, and lists the resources that wait
 * for one.
 */
public final class ReleaseConfirmations {
    private ReleaseConfirmations() {}

    static void confirm(ClusterTransaction tx, Command.ConfirmReleased c) {
        var node = Preconditions.knownNode(tx, c.node());
        if (node.incarnation() != c.incarnation()) {
            throw RejectedException.stale("incarnation {} of {} is over; try again", c.incarnation(), c.node());
        }
        var left = left(tx.state(), node);
        left.retainAll(c.tags());
        if (left.isEmpty()) {
            throw c.tags().isEmpty()
                    ? RejectedException.because("nothing waits for {} to release anything; see: ark status", c.node())
                    : RejectedException.because(
                            "nothing waits for {} to release {}; see: ark status",
                            c.node(),
                            c.tags().first());
        }
        for (var tag : left) {
            if (blocked(tx.state(), node).contains(tag)) {
                tx.placement(
                        Hierarchies.of(tx.state(), tag),
                        p -> p.withRelease(p.release().confirmed(tag)));
            }
            UnreleasedResources.confirm(tx, c.node(), tag);
            tx.warning(tag, MessageId.RELEASE_CONFIRMED, tag, c.node());
        }
    }

    /** Everything that a node could not release, whether it owns the resource now or owned it earlier. */
    public static SortedSet<Tag> left(ClusterState state, ClusterNode node) {
        var left = blocked(state, node);
        node.leftovers().forEach((tag, leftover) -> {
            if (leftover.mayRun() && leftover.until() != UnreleasedResource.Until.OFF) {
                left.add(tag);
            }
        });
        return left;
    }

    private static SortedSet<Tag> blocked(ClusterState state, ClusterNode node) {
        var blocked = new TreeSet<Tag>();
        for (var placement : state.placements().values()) {
            if (placement.isOwnedBy(node.id(), node.incarnation())) {
                blocked.addAll(placement.release().blocked().keySet());
            }
        }
        return blocked;
    }

    /** Records an operator's request, so that a resource that could not be removed is removed again at once. */
    static void asked(ClusterTransaction tx, Hierarchy hierarchy) {
        tx.placement(hierarchy, p -> p.withRelease(p.release().asked(tx.index)));
    }
}

package io.genericark.core.rules.data;

import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.DataMark;
import io.genericark.core.resource.DataOrigin;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;

/**
 * Keeps a resource off data that its last owner has not written, whatever the storage is. The owner leaves a mark in the data directory,
 * and the log has that mark. A node that finds no mark there, or an older one, starts nothing.
 *
 * <p>Only the owner may report a mark. Otherwise the late report of a former owner would make its own old copy valid again.
 */
public final class DataMarks {
    private DataMarks() {}

    /** Whether the resource is bound to marked data, if its kit declares a directory. The copies of a replicated one are elected instead. */
    public static boolean apply(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        return resource != null
                && resource.policy().data() == DataOrigin.LATEST
                && !state.replicationOf(tag).isOn();
    }

    public static void report(ClusterTransaction tx, Command.ReportMark c) {
        Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        var mark = new DataMark(c.text(), c.mountPoint(), null);
        if (!apply(tx.before, c.tag()) || mark.equals(tx.marks.get(c.tag()))) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        tx.marks = tx.marks.with(c.tag(), mark);
    }

    /** The next start is on this node, whatever data it has. */
    static void accept(ClusterTransaction tx, Command.AcceptData c, DataMark mark) {
        var state = tx.before;
        var owner = state.placementOf(c.tag()).owner();
        if (owner != null && state.statusOf(c.tag(), owner).state().inService()) {
            throw RejectedException.because(
                    "{} uses its own copy of {}. To give that copy up, first: ark resource stop {}",
                    owner,
                    c.tag(),
                    c.tag());
        }
        if (owner != null && !owner.equals(c.node())) {
            throw RejectedException.because(
                    "{} has the service of {}, so its next start is there; nothing was done. Next: ark switchover {} --to {}",
                    owner,
                    c.tag(),
                    c.tag(),
                    c.node());
        }
        tx.marks = tx.marks.with(c.tag(), new DataMark(mark.text(), mark.mountPoint(), c.node()));
        tx.placement(Hierarchies.of(state, c.tag()), placement -> placement.cleared(c.node()));
        tx.warning(c.tag(), MessageId.STALE_COPY_ACCEPTED, c.tag(), c.node());
    }

    /** No owner keeps the mark current under another policy, so it could point to an old copy later. */
    public static void forgetIfUnused(ClusterTransaction tx, Tag tag) {
        if (!apply(tx.state(), tag)) {
            tx.marks = tx.marks.without(tag);
        }
    }
}

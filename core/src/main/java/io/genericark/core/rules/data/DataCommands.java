package io.genericark.core.rules.data;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.DataCopies;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps a hierarchy off nodes whose copy of its data lacks acknowledged writes. A replica that is cut off cannot know that it is behind, so
 * the log knows it:
 *
 * <ol>
 *   <li>The owner's storage holds back writes that it cannot replicate until {@link Command.OutdateData} is accepted.
 *   <li>That is accepted only from the owner. So either the other copies are outdated before the hierarchy can move to one, or the former
 *       owner never acknowledges those writes.
 *   <li>A copy becomes current again only by a check that began after the last such command was applied, or by an operator.
 * </ol>
 *
 * Copies are forgotten only with their resource: a node that is removed and added again may bring its old disk.
 *
 * <p>Without this record, a failover could choose a copy that was cut off, and the service would silently continue on old data.
 */
public final class DataCommands {
    private DataCommands() {}

    public static void outdate(ClusterTransaction tx, Command.OutdateData c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        requireOwnReplication(tx, c.tag());
        var owner = tx.state().placementOf(c.tag()).owner();
        if (!c.node().equals(owner) && tx.keeps(Safeguard.OUTDATED_BY_OWNER)) {
            throw RejectedException.because(
                    "{} does not own {}, so it must not write alone. Next: ark why {}", c.node(), c.tag(), c.tag());
        }
        var known = tx.state().dataOf(c.tag());
        var changed = outdating(known, resource, c.node(), c.node() + " has written without it");
        changed.put(c.node(), known.copies().getOrDefault(c.node(), DataCopy.CURRENT));
        if (tx.keeps(Safeguard.OUTDATED_COPY_GETS_NOTHING)) {
            change(tx, c.tag(), changed);
        }
    }

    public static void report(ClusterTransaction tx, Command.ReportData c) {
        Preconditions.ownedHierarchy(tx, c.tag(), c.node(), c.incarnation(), c.epoch());
        requireOwnReplication(tx, c.tag());
        var known = tx.state().dataOf(c.tag());
        if (known.version() != c.version() && tx.keeps(Safeguard.DATA_REPORT_NAMES_VERSION)) {
            throw RejectedException.stale("the data of {} has changed since {} checked it", c.tag(), c.node());
        }
        if (!known.differsFrom(c.copies())) {
            throw RejectedException.stale("{} has already reported this about {}", c.node(), c.tag());
        }
        change(tx, c.tag(), c.copies());
    }

    public static void accept(ClusterTransaction tx, Command.AcceptData c) {
        var resource = Preconditions.knownResource(tx, c.tag());
        Preconditions.knownNode(tx, c.node());
        if (tx.replicationOf(c.tag()).isOn()) {
            Elections.accept(tx, c);
            return;
        }
        var known = tx.state().dataOf(c.tag());
        var owner = tx.state().placementOf(c.tag()).owner();
        if (!resource.priorities().containsKey(c.node())) {
            throw RejectedException.because("{} is not extended to {}", c.tag(), c.node());
        }
        if (known.copies().isEmpty() || known.isCurrentOn(c.node())) {
            var mark = tx.marks.get(c.tag());
            if (mark != null) {
                DataMarks.accept(tx, c, mark);
                return;
            }
            throw RejectedException.stale("its data does not keep {} off {}", c.tag(), c.node());
        }
        if (known.version() != c.version()) {
            throw RejectedException.because(
                    "the data of {} has changed in the meantime; nothing was done. Next: ark data", c.tag());
        }
        if (owner != null) {
            throw RejectedException.because(
                    "{} uses its own copy of {}. To give that copy up, first: ark resource stop {}",
                    owner,
                    c.tag(),
                    c.tag());
        }
        var changed = outdating(known, resource, c.node(), "an operator has chosen the copy on " + c.node());
        changed.put(c.node(), DataCopy.CURRENT);
        tx.warning(c.tag(), MessageId.STALE_COPY_ACCEPTED, c.tag(), c.node());
        change(tx, c.tag(), changed);
    }

    private static void requireOwnReplication(ClusterTransaction tx, Tag tag) {
        if (tx.replicationOf(tag).isOn()) {
            throw RejectedException.because(
                    "{} has a replication policy, so the cluster keeps track of its copies. Next: ark data", tag);
        }
    }

    /** The other copies that are current or not known yet, as outdated. */
    private static SortedMap<NodeId, DataCopy> outdating(DataCopies known, Resource resource, NodeId but, String why) {
        var others = new TreeSet<>(resource.priorities().keySet());
        others.addAll(known.copies().keySet());
        others.remove(but);
        others.removeIf(node -> known.copies().containsKey(node) && !known.isCurrentOn(node));
        var changed = new TreeMap<NodeId, DataCopy>();
        others.forEach(node -> changed.put(node, new DataCopy(DataState.OUTDATED, why, "")));
        return changed;
    }

    private static void change(ClusterTransaction tx, Tag tag, SortedMap<NodeId, DataCopy> changed) {
        var before = tx.state().dataOf(tag);
        var after = before.with(changed, tx.index, tx.atMillis);
        tx.data = tx.data.with(tag, after);
        var owner = tx.state().placementOf(tag).owner();
        changed.forEach((node, copy) -> {
            var was = before.copies().get(node);
            var problem = after.problem(tag, node, owner);
            if (problem != null && (was == null || was.state() != copy.state())) {
                tx.addEvent(Severity.WARNING, tag, Message.of("{}. Next: ark data", problem));
            } else if (problem == null && was != null && !before.isCurrentOn(node)) {
                tx.info(tag, MessageId.COPY_CURRENT_AGAIN, tag, node);
            }
        });
    }
}

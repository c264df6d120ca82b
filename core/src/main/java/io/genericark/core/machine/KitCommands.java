package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.IncarnationKitReport;
import io.genericark.core.kit.KitInService;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.candidates.KitCompatibility;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Records the kits that each node reports, announces their changes, and remembers the kit that each resource was last in service with. */
final class KitCommands {
    /** An event names this many changes; the rest are counted. */
    private static final int NAMED = 5;

    private KitCommands() {}

    static void report(ClusterTransaction tx, Command.ReportKits c) {
        Preconditions.currentNode(tx, c.node(), c.incarnation());
        if (c.report().equals(tx.kits.reported(c.node(), c.incarnation()))) {
            throw RejectedException.stale("{} has already reported its kits", c.node());
        }
        var before = tx.kits.onNodes().get(c.node());
        tx.kits = tx.kits.with(c.node(), new IncarnationKitReport(c.incarnation(), c.report()));
        // a new node's first report is no change, and no event
        if (before != null) {
            announceChanges(tx, c.node(), before.report().kits(), c.report().kits());
        }
    }

    private static void announceChanges(
            ClusterTransaction tx,
            NodeId node,
            SortedMap<String, KitVersion> before,
            SortedMap<String, KitVersion> after) {
        var names = new TreeMap<>(before);
        names.putAll(after);
        var changes = new ArrayList<Message>();
        var missed = false;
        for (var name : names.keySet()) {
            var was = before.get(name);
            var is = after.get(name);
            if (was == null || is == null || !is.isSameAs(was)) {
                changes.add(change(name, was, is));
                missed |= !after.containsKey(name) && isUsed(tx, name, node);
            }
        }
        if (!changes.isEmpty()) {
            tx.addEvent(missed ? Severity.WARNING : Severity.INFO, node, listed(node, changes));
        }
    }

    private static Message change(String name, @Nullable KitVersion before, @Nullable KitVersion after) {
        if (after == null) {
            return Message.of(MessageId.KIT_GONE, name);
        }
        return before == null
                ? Message.of(MessageId.KIT_ADDED, name, after.text())
                : Message.of(MessageId.KIT_CHANGED, name, after.text(), before.text());
    }

    private static Message listed(NodeId node, List<Message> changes) {
        var listed = new ArrayList<>(changes.subList(0, Math.min(NAMED, changes.size())));
        listed.set(0, Message.of("{} {}", node, changes.getFirst()));
        if (changes.size() > NAMED) {
            listed.add(Message.of("and {} more changes", changes.size() - NAMED));
        }
        return Message.joined(listed);
    }

    private static boolean isUsed(ClusterTransaction tx, String name, NodeId node) {
        return tx.resources.values().stream()
                .anyMatch(r -> r.priorities().containsKey(node)
                        && KitCompatibility.baseName(r.kit()).equals(name));
    }

    /**
     * Remembers the kit with which each resource is in service. Other kits are compared with the owner's kit, while it has the resource in
     * service and after it is lost. A resource that is out of service and not wanted has no such kit: its next restore sets a new one.
     */
    static void rememberServed(ClusterTransaction tx) {
        var state = tx.state();
        var served = PersistentMap.copyOf(tx.kits.served());
        if (tx.scope.isAll()) {
            for (var tag : tx.kits.served().keySet()) {
                served = tx.resources.containsKey(tag) ? served : served.without(tag);
            }
        }
        for (var resource : tx.scope.resources(state)) {
            var tag = resource.tag();
            var placement = state.placementOf(tag);
            var owner = placement.owner();
            if (owner == null || !state.statusOf(tag, owner).state().inService()) {
                if (!resource.wanted()) {
                    served = served.without(tag);
                }
            } else {
                var report = tx.kits.reported(owner, placement.incarnation());
                var kit = report == null ? null : report.kits().get(KitCompatibility.baseName(resource.kit()));
                if (kit != null && !kit.hash().isEmpty()) {
                    var inService = new KitInService(owner, kit);
                    served = inService.equals(served.get(tag)) ? served : served.with(tag, inService);
                }
            }
        }
        tx.kits = tx.kits.withServed(served);
    }
}

package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.health.ChangeProblems;
import io.genericark.core.health.KitProblems;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeRole;
import java.util.stream.Stream;

/** A change of the cluster's nodes: its progress, and what it waits for. */
public final class NodeChangeView {
    private NodeChangeView() {}

    /** The progress of adding a node, which is done when it has joined, and any node that it replaces is removed. */
    public static Progress added(ClusterSnapshot snapshot, NodeId node) {
        var change = snapshot.state().reconfiguration().nodes();
        var known = snapshot.state().nodes().get(node);
        var joined = known != null && known.presence() == MembershipState.JOINED;
        if (change != null && (joined || node.equals(change.adding()))) {
            return new Progress.Going(ChangeProblems.progress(snapshot.state(), change));
        }
        if (joined
                && snapshot.state().resources().values().stream()
                        .anyMatch(r -> r.priorities().containsKey(node))) {
            return new Progress.Done(Message.of(
                    "{} is a node of the cluster, with the priorities that it had. Next: ark resource list", node));
        }
        return joined
                ? new Progress.Done(Message.of(
                        "{} is a node of the cluster. Next, for each resource that it may run: ark resource extend"
                                + " TAG {}:PRIORITY",
                        node,
                        node))
                : new Progress.Failed(
                        Message.of("{} is not added: another command has undone it. Next: ark history events", node));
    }

    /** The progress of adding a node, which is done when it has joined, and the cluster knows its kits. */
    public static Progress ready(ClusterSnapshot snapshot, NodeId node) {
        var added = added(snapshot, node);
        var known = snapshot.state().nodes().get(node);
        if (!(added instanceof Progress.Done) || known == null || known.role() == NodeRole.WITNESS) {
            return added;
        }
        var kits = snapshot.state().kits();
        return kits.reported(node, known.incarnation()) == null
                        || kits.pushed().values().stream()
                                .anyMatch(kit -> KitProblems.isWaitedFor(snapshot.state(), node, kit))
                ? new Progress.Going(Message.of("{} has joined and is loading its kits", node))
                : added;
    }

    /** The progress of replacing a node, which is done when the new node has joined and the old one is removed. */
    public static Progress replaced(ClusterSnapshot snapshot, NodeId old, NodeId node) {
        return Stream.of(added(snapshot, node), removed(snapshot, old))
                .filter(step -> !(step instanceof Progress.Done))
                .findFirst()
                .orElse(new Progress.Done(Message.of("{} is a node of the cluster, in place of {}", node, old)));
    }

    public static boolean removesAnsweringNode(ClusterSnapshot snapshot) {
        var change = snapshot.state().reconfiguration().nodes();
        return change != null && snapshot.report().node().equals(change.removing());
    }

    /** The progress of removing a node. */
    public static Progress removed(ClusterSnapshot snapshot, NodeId node) {
        var change = snapshot.state().reconfiguration().nodes();
        if (change != null && node.equals(change.removing())) {
            return new Progress.Going(ChangeProblems.progress(snapshot.state(), change));
        }
        return snapshot.state().nodes().containsKey(node)
                ? new Progress.Failed(Message.of(
                        "{} stays in the cluster: another command has undone this. Next: ark history events", node))
                : new Progress.Done(Message.of("{} is not in the cluster any more", node));
    }
}

package io.genericark.core.rules.membership;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.services.UnprotectedServices;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeChange;
import io.genericark.core.state.NodeRole;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds, removes and replaces nodes while services run. These commands only record what is wanted; the leader of the log carries it out,
 * one {@link NodeChange.Step} after the other, and the next leader continues.
 *
 * <p>One order serves consensus and leases: a node has the whole log before it counts as a voter, and it counts no more before it is taken
 * out of the group that keeps the log.
 *
 * <p>One change runs at a time, and it is refused unless the voters that run would be a majority afterwards; only the second node of a
 * cluster is exempt. A node that may still run a service is not removed. Otherwise the change itself could cost the quorum, or let another
 * node start that service.
 */
public final class NodeChanges {
    private NodeChanges() {}

    public static void add(ClusterTransaction tx, Command.AddNode add) {
        var pending = tx.reconfiguration.nodes();
        if (tx.nodes.containsKey(add.node())) {
            keep(tx, add.node(), pending);
            return;
        }
        if (pending != null && !add.node().equals(pending.adding())) {
            throw unfinished(pending);
        }
        var old = add.replaces() == null ? null : Preconditions.knownNode(tx, add.replaces());
        if (old != null) {
            VoterChanges.requireNoStore(tx);
        }
        if (pending == null) {
            VoterChanges.requireConfirmed(tx);
            if (old == null || old.presence().mayAct()) {
                requireRunning(tx, add.node());
            }
            if (old != null) {
                requireRemovable(tx, old);
            }
        }
        tx.reconfiguration = tx.reconfiguration
                .withNodes(new NodeChange(add.node(), add.role(), add.replaces()))
                .withAddresses(addresses(tx, add.known(), add.node(), add.address()));
        tx.info(
                add.node(),
                old == null ? MessageId.ADDING_NODE : MessageId.REPLACING_NODE,
                add.node(),
                add.address().message(),
                add.replaces());
    }

    /** Calls off the removal of a node. */
    private static void keep(ClusterTransaction tx, NodeId node, @Nullable NodeChange pending) {
        if (pending == null || !node.equals(pending.removing())) {
            throw RejectedException.stale(
                    "{} is a node of this cluster already. To change its address: ark node set {} address=ADDRESS",
                    node,
                    node);
        }
        tx.reconfiguration = tx.reconfiguration.withNodes(pending.without(node));
        tx.info(node, MessageId.NODE_NOT_REMOVED, node);
    }

    public static void remove(ClusterTransaction tx, Command.RemoveNode remove) {
        var pending = tx.reconfiguration.nodes();
        var known = tx.nodes.get(remove.node());
        if (pending != null && known == null && remove.node().equals(pending.adding())) {
            tx.reconfiguration = tx.reconfiguration
                    .withNodes(null)
                    .withAddresses(SortedMaps.without(tx.reconfiguration.addresses(), remove.node()));
            tx.info(remove.node(), MessageId.NODE_NOT_ADDED, remove.node());
            return;
        }
        var node = Preconditions.knownNode(tx, remove.node());
        if (pending != null && remove.node().equals(pending.removing())) {
            throw RejectedException.stale("{} is being removed already", remove.node());
        }
        if (pending != null && !remove.node().equals(pending.adding())) {
            throw unfinished(pending);
        }
        VoterChanges.requireNoStore(tx);
        requireRemovable(tx, node);
        tx.reconfiguration = tx.reconfiguration.withNodes(new NodeChange(null, node.role(), remove.node()));
        tx.info(remove.node(), MessageId.REMOVING_NODE, remove.node());
    }

    public static void setAddress(ClusterTransaction tx, Command.SetAddress set) {
        var pending = tx.reconfiguration.nodes();
        if (pending == null || !set.node().equals(pending.adding())) {
            Preconditions.knownNode(tx, set.node());
        }
        if (set.address().equals(tx.reconfiguration.addresses().get(set.node()))) {
            throw RejectedException.stale(
                    "{} is reached at {} already", set.node(), set.address().message());
        }
        tx.reconfiguration = tx.reconfiguration.withAddresses(addresses(tx, set.known(), set.node(), set.address()));
        tx.info(set.node(), MessageId.ADDRESS_CHANGED, set.node(), set.address().message());
    }

    /** The addresses at which a new node finds all others. What the state knows already is newer than any configuration. */
    private static SortedMap<NodeId, NodeAddress> addresses(
            ClusterTransaction tx, Map<NodeId, NodeAddress> known, NodeId node, NodeAddress address) {
        var all = new TreeMap<>(known);
        all.keySet().retainAll(tx.nodes.keySet());
        all.putAll(tx.reconfiguration.addresses());
        all.put(node, address);
        return all;
    }

    private static RejectedException unfinished(NodeChange pending) {
        var adding = pending.adding();
        return adding != null
                ? RejectedException.because(
                        "{} is still being added. Next: start ark there, or undo it: ark node remove {}",
                        adding,
                        adding)
                : RejectedException.because(
                        "{} is still being removed. Next: try again in a few seconds, or undo it: ark node add {}",
                        pending.removing(),
                        pending.removing());
    }

    /** Requires a majority without the new node, whose vote counts against quorum until it has joined. A single voter has no other choice. */
    private static void requireRunning(ClusterTransaction tx, NodeId added) {
        var voters = tx.nodes.size() + 1;
        var down = down(tx, added);
        if (tx.nodes.size() > 1 && tx.nodes.size() - count(down) < voters / 2 + 1) {
            throw RejectedException.because(
                    "with {} there are {} voters, and {} of them must run, but {} not running. Nothing was changed."
                            + " Next: start ark there, or replace it: ark node replace {} {} ADDRESS",
                    added,
                    voters,
                    voters / 2 + 1,
                    Message.unstructured(are(down)),
                    first(down),
                    added);
        }
    }

    private static void requireRemovable(ClusterTransaction tx, ClusterNode node) {
        var id = node.id();
        var left = tx.nodes.size() - 1;
        if (tx.nodes.values().stream().noneMatch(n -> !n.id().equals(id) && n.role() == NodeRole.VOTER)) {
            throw RejectedException.because(
                    "{} is the only node that can hold resources. Nothing was changed. Next: add another one first:"
                            + " ark node add NAME ADDRESS",
                    id);
        }
        Fences.requireNoneWaits(node);
        var mayRun = node.leftovers().keySet().stream().filter(node::mayRun).toList();
        if (!mayRun.isEmpty()) {
            throw RejectedException.because(
                    "{} may still run {}, and other nodes would start it. Nothing was changed. Next: ark node released {}",
                    id,
                    mayRun,
                    id);
        }
        UnprotectedServices.requireNone(tx, id);
        var down = down(tx, id);
        if (left - count(down) < left / 2 + 1) {
            throw RejectedException.because(
                    "without {} there are {} voters, and {} of them must run, but {} not running. Nothing was changed."
                            + " Next: start ark there, or remove that node first: ark node remove {}",
                    id,
                    left,
                    left / 2 + 1,
                    Message.unstructured(are(down)),
                    first(down));
        }
    }

    /** The voters that do not run or are suspected, without this one. */
    private static String down(ClusterTransaction tx, NodeId except) {
        return tx.nodes.values().stream()
                .filter(n -> !n.id().equals(except))
                .filter(n -> n.presence() != MembershipState.JOINED
                        || !n.suspectedBy().isEmpty())
                .map(n -> n.id().value())
                .collect(Collectors.joining(" "));
    }

    private static int count(String names) {
        return names.isEmpty() ? 0 : names.split(" ", -1).length;
    }

    private static String first(String names) {
        return names.split(" ", -1)[0];
    }

    private static String are(String names) {
        return names + (count(names) == 1 ? " is" : " are");
    }

    /** Ends a change when the new node has joined and the old one is removed. */
    public static void settle(ClusterTransaction tx) {
        var change = tx.reconfiguration.nodes();
        if (change == null) {
            return;
        }
        var adding = change.adding();
        var added = adding == null ? null : tx.nodes.get(adding);
        if (added != null && added.presence() == MembershipState.JOINED) {
            tx.reconfiguration = tx.reconfiguration.withNodes(change.without(added.id()));
        }
        var removing = change.removing();
        if (removing != null && !tx.nodes.containsKey(removing)) {
            var rest = tx.reconfiguration.nodes();
            tx.reconfiguration = tx.reconfiguration
                    .withNodes(rest == null ? null : rest.without(removing))
                    .withAddresses(SortedMaps.without(tx.reconfiguration.addresses(), removing));
        }
    }
}

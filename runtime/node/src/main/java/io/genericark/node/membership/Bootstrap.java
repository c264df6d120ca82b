package io.genericark.node.membership;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.durable.Formation;
import io.genericark.durable.LogOwnership.Entry;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Decides how a node with an empty state directory gets a log. Pure.
 *
 * <p>An empty directory is either new, or it has lost votes that others count on. Only the other members can tell the two apart: the node
 * joins a log only under a nonce that they know, and founds one only when all of them are running and empty, too.
 */
final class Bootstrap {
    private Bootstrap() {}

    /** A log that the node may join now. */
    record Entrance(Formation formation, Entry entry) {}

    static Optional<Entrance> entrance(
            String cluster, NodeId self, UUID nonce, SortedSet<NodeId> members, SortedMap<NodeId, Hello> heard) {
        var welcome = heard.values().stream().filter(g -> g.invites(nonce)).findFirst();
        if (welcome.isPresent()) {
            return Optional.of(invited(welcome.get(), cluster, self, nonce, heard));
        }
        var founded = founded(cluster, self, nonce, members, heard);
        return founded.formation().founders().size() == members.size() ? Optional.of(founded) : Optional.empty();
    }

    /** Whether a peer that has a log offers it to this node. */
    static boolean isInvited(UUID nonce, SortedMap<NodeId, Hello> heard) {
        return heard.values().stream().anyMatch(g -> g.invites(nonce));
    }

    /** A new log of the members that are running and empty. */
    static Entrance founded(
            String cluster, NodeId self, UUID nonce, SortedSet<NodeId> members, SortedMap<NodeId, Hello> heard) {
        var founders = new TreeMap<String, UUID>();
        founders.put(self.value(), nonce);
        heard.forEach((peer, hello) -> {
            if (members.contains(peer) && hello.standing() == Standing.EMPTY) {
                founders.put(peer.value(), hello.nonce());
            }
        });
        return new Entrance(Formation.of(cluster, founders), Entry.FOUNDER);
    }

    /** Why a new cluster cannot be formed without the missing members; empty when it can. */
    static Optional<Message> refusal(
            NodeId self, Standing standing, SortedSet<NodeId> members, SortedMap<NodeId, Hello> heard) {
        var led = heard.values().stream()
                .filter(g -> g.standing() == Standing.WITH_LEADER)
                .findFirst();
        if (standing == Standing.WITH_LEADER || led.isPresent()) {
            return Optional.of(led.map(g -> Message.of(
                            "a cluster with quorum already exists, according to {}. Next: ark status", g.from()))
                    .orElse(Message.of("a cluster with quorum already exists. Next: ark status")));
        }
        if (standing == Standing.WITHOUT_LEADER) {
            return Optional.of(Message.of(
                    "{} already has a cluster's log. Next: use a node whose state directory is empty, or stop ark on {},"
                            + " move its state-dir away and start ark",
                    self,
                    self));
        }
        var founders = 1
                + heard.values().stream()
                        .filter(g -> g.standing() == Standing.EMPTY)
                        .count();
        var needed = members.size() / 2 + 1;
        return founders >= needed
                ? Optional.empty()
                : Optional.of(Message.of(
                        "a cluster of {} nodes needs {} running nodes with empty state directories; found only {}. Next:"
                                + " systemctl start ark on another one",
                        members.size(),
                        needed,
                        founders));
    }

    /**
     * How to enter the log to which a peer invites this node. A founder that has heard all other founders derives the same
     * formation as they do.
     */
    private static Entrance invited(
            Hello welcome, String cluster, NodeId self, UUID nonce, SortedMap<NodeId, Hello> heard) {
        if (welcome.welcome() != Welcome.AS_FOUNDER) {
            return new Entrance(Formation.joined(welcome.formation()), Entry.ADDED);
        }
        var founders = new TreeMap<String, UUID>();
        heard.forEach((peer, hello) -> founders.put(peer.value(), hello.nonce()));
        founders.put(self.value(), nonce);
        var formation = Formation.of(cluster, founders);
        return new Entrance(
                formation.id().equals(welcome.formation()) ? formation : Formation.joined(welcome.formation()),
                Entry.FOUNDER);
    }
}

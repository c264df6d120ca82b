package io.genericark.consensus;

import io.genericark.keys.ClusterKeys;
import io.genericark.store.voter.PeerId;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A peer's settings: the same on every peer except {@code self} and {@code directory}.
 *
 * @param clusterName for messages
 * @param group identifies the log; peers of different groups refuse each other
 * @param entry how this peer joins the log
 * @param self this peer; must be among {@code peers}
 * @param peers all voters that are nodes; one, two, three or five
 * @param directory holds log, votes and snapshots; survives restarts, belongs to this peer alone
 * @param electionTimeoutMin a follower that hears nothing for a random time between min and max calls an election
 * @param electionTimeoutMax also the time after which a leader without a majority steps down
 * @param snapshotEvery the number of commands after which a snapshot is taken and the log before it is purged
 * @param retryEvery pause between two attempts of a submission while no leader is known
 * @param keys the cluster keys, with which peers authenticate each other
 * @param passiveVoter the third vote of a group of two peers, as far as it is known at the start
 * @param alsoAt further addresses of this machine where {@code self} listens
 */
public record ConsensusSettings(
        String clusterName,
        UUID group,
        Entry entry,
        PeerId self,
        List<Peer> peers,
        Path directory,
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        int snapshotEvery,
        Duration retryEvery,
        ClusterKeys keys,
        Optional<PassiveVoter> passiveVoter,
        List<InetSocketAddress> alsoAt) {

    /** How a peer joins the log of its group. */
    public enum Entry {
        /** The peer is one of the group's first voters, or returns with its state intact. */
        VOTER,
        /** The peer's files are lost or new: it does not vote until the leader has brought it up to date and added it. */
        ADDED
    }

    /**
     * One voter.
     *
     * @param priority the reachable voter with the highest priority is made leader; give witnesses and standbys the
     *     higher one, so that the crash of a busy node does not also cost an election
     */
    public record Peer(PeerId id, String host, int port, int priority) {}

    public ConsensusSettings {
        peers = List.copyOf(peers);
        alsoAt = List.copyOf(alsoAt);
        if (!has(peers, self)) {
            throw new IllegalArgumentException("peer " + self + " is not among the peers " + peers);
        }
        if (peers.stream().map(Peer::id).distinct().count() != peers.size()
                || (passiveVoter.isPresent() && has(peers, passiveVoter.get().id()))) {
            throw new IllegalArgumentException("two peers have the same id in " + peers);
        }
        if (electionTimeoutMin.isNegative()
                || electionTimeoutMin.isZero()
                || electionTimeoutMin.compareTo(electionTimeoutMax) >= 0) {
            throw new IllegalArgumentException("election timeouts must be positive, min below max: "
                    + electionTimeoutMin + ", " + electionTimeoutMax);
        }
        if (snapshotEvery < 1 || retryEvery.toMillis() < 1) {
            throw new IllegalArgumentException("snapshotEvery and retryEvery must be positive");
        }
    }

    private static boolean has(List<Peer> peers, PeerId id) {
        return peers.stream().anyMatch(peer -> peer.id().equals(id));
    }

    /** Settings of a group in which every voter is a node. */
    public ConsensusSettings(
            String clusterName,
            UUID group,
            Entry entry,
            PeerId self,
            List<Peer> peers,
            Path directory,
            Duration electionTimeoutMin,
            Duration electionTimeoutMax,
            int snapshotEvery,
            Duration retryEvery,
            ClusterKeys keys) {
        this(
                clusterName,
                group,
                entry,
                self,
                peers,
                directory,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotEvery,
                retryEvery,
                keys,
                Optional.empty(),
                List.of());
    }

    /** A copy of these settings that includes the passive voter. */
    public ConsensusSettings with(PassiveVoter voter) {
        return with(Optional.of(voter), alsoAt);
    }

    /** A copy of these settings in which the peer also listens at the given addresses. */
    public ConsensusSettings alsoAt(List<InetSocketAddress> addresses) {
        return with(passiveVoter, addresses);
    }

    private ConsensusSettings with(Optional<PassiveVoter> voter, List<InetSocketAddress> addresses) {
        return new ConsensusSettings(
                clusterName,
                group,
                entry,
                self,
                peers,
                directory,
                electionTimeoutMin,
                electionTimeoutMax,
                snapshotEvery,
                retryEvery,
                keys,
                voter,
                addresses);
    }

    /** The group of a cluster that was formed when groups had no identity but the cluster's name. */
    public static UUID groupNamed(String clusterName) {
        return UUID.nameUUIDFromBytes(("ark:" + clusterName).getBytes(StandardCharsets.UTF_8));
    }

    /** Where the files of this group are. */
    Path groupDirectory() {
        return directory.resolve(group.toString());
    }

    /** Whether the voter is a node, which can lead and be sent requests. */
    boolean isNode(PeerId voter) {
        return !PassiveVoter.isNamed(voter);
    }
}

package io.genericark.node.membership;

import io.genericark.consensus.RatisConsensus;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.node.common.Ports;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters of the consensus group, on the leader of the log: those that the cluster has as members. Brings back a voter that has lost
 * its disk: removes it from the voters, invites it once that is committed, and
 * adds it once it has joined. Repeatable at any point, also by the next leader. One change at a time.
 */
final class VoterRepair {
    private static final Logger LOG = LoggerFactory.getLogger(VoterRepair.class);

    /** A command that only adds a log entry: every version rejects it, so it changes nothing. */
    static final Command EMPTY_BATCH = new Command.Batch(List.of());

    private final AtomicBoolean changing = new AtomicBoolean();
    private final Runnable whenChanged;
    private final Ports.Log log;

    /** @param whenChanged begins the next pass; must not block */
    VoterRepair(Ports.Log log, Runnable whenChanged) {
        this.log = log;
        this.whenChanged = whenChanged;
    }

    /**
     * Starts the next change, if one is needed; returns at once.
     *
     * @param members the nodes that may vote; whoever else does is removed
     * @param isLost whether an empty peer has lost its votes, and is not a founder that is still joining
     */
    void pass(
            RatisConsensus consensus,
            UUID formation,
            Set<NodeId> members,
            Map<NodeId, Hello> heard,
            Predicate<Hello> isLost) {
        var voters = consensus.voters().committed();
        if (voters.isEmpty() || changing.get()) {
            return;
        }
        var remaining = new TreeSet<>(voters.get());
        remaining.removeIf(peer -> !members.contains(new NodeId(peer.value())));
        if (!members.isEmpty() && remaining.size() < voters.get().size()) {
            change(consensus, remaining, "the voters are now " + remaining);
            return;
        }
        for (var hello : heard.values()) {
            var peer = new PeerId(hello.from());
            var isVoter = voters.get().contains(peer);
            var next = new TreeSet<>(voters.get());
            if (hello.standing() == Standing.EMPTY && isVoter && isLost.test(hello)) {
                next.remove(peer);
                change(consensus, next, peer + " lost its disk: removed from the voters until it can be added again");
                return;
            }
            if (hello.formation().equals(formation) && !isVoter && members.contains(new NodeId(hello.from()))) {
                next.add(peer);
                change(consensus, next, peer + " has caught up and is a voter");
                return;
            }
        }
    }

    /** Makes the passive voters in the log, which are the stores, match {@code wanted}, unless another change is in progress. */
    void passStore(RatisConsensus consensus, Set<PeerId> wanted) {
        var present = consensus.voters().committedPassive();
        if (present.isPresent() && !present.get().equals(wanted) && !changing.get()) {
            change(
                    wanted,
                    () -> consensus.voters().changePassive(wanted, this::appendEntry),
                    "the stores in the log are now " + wanted);
        }
    }

    private interface Change {
        void run() throws IOException;
    }

    private void change(RatisConsensus consensus, Set<PeerId> voters, String done) {
        change(voters, () -> consensus.voters().change(voters, this::appendEntry), done);
    }

    private void appendEntry() {
        log.propose(EMPTY_BATCH);
    }

    private void change(Set<PeerId> voters, Change change, String done) {
        changing.set(true);
        Thread.ofVirtual().name("voters").start(() -> {
            try {
                change.run();
                LOG.info("{}", done);
                changing.set(false);
                whenChanged.run();
            } catch (IOException | RuntimeException e) {
                LOG.warn("cannot change the voters to {}, retrying: {}", voters, e.toString());
            } finally {
                changing.set(false);
            }
        });
    }

    /** Whether an empty peer is no longer a voter, so that it may join the log. */
    boolean isRemoved(RatisConsensus consensus, Hello peer) {
        return !changing.get()
                && consensus
                        .voters()
                        .committed()
                        .filter(voters -> !voters.contains(new PeerId(peer.from())))
                        .isPresent();
    }
}

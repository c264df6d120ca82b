package io.genericark.consensus;

import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.IOUtils;

/**
 * Which nodes vote in the group, and which {@link PassiveVoter}. Thread-safe.
 *
 * <p>A peer that has lost its files returns in two steps: the leader removes it, and adds it again once it waits as
 * {@link ConsensusSettings.Entry#ADDED}. In between it has no vote, so that its lost votes do not matter.
 */
public final class VoterSet {
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ConsensusSettings settings;
    private final ClientId client = ClientId.randomId();
    private final AtomicLong calls = new AtomicLong();

    VoterSet(RaftServer server, RaftServer.Division division, ConsensusSettings settings) {
        this.server = server;
        this.division = division;
        this.settings = settings;
    }

    /** The nodes that the log names as voters, committed; empty unless this peer leads and no change is under way. */
    public Optional<Set<PeerId>> committed() {
        return all().map(voters -> matching(voters, settings::isNode));
    }

    /** The passive voters that the log names, committed; empty unless this peer leads and no change is under way. */
    public Optional<Set<PeerId>> committedPassive() {
        return all().map(voters -> matching(voters, PassiveVoter::isNamed));
    }

    private static Set<PeerId> matching(Set<PeerId> voters, Predicate<PeerId> kind) {
        return voters.stream().filter(kind).collect(Collectors.toCollection(TreeSet::new));
    }

    private Optional<Set<PeerId>> all() {
        RaftConfiguration now = division.getRaftConf();
        boolean settled = division.getInfo().isLeader()
                && division.getInfo().isLeaderReady()
                && now.getPreviousPeers().isEmpty()
                && division.getRaftLog().getLastCommittedIndex() >= now.getLogEntryIndex();
        return settled ? Optional.of(names(now.getCurrentPeers())) : Optional.empty();
    }

    /**
     * Whether a majority may need this peer. A removed follower never learns that the change is committed, so its vote ends once it has
     * saved the change. A removed leader stops when the change is committed.
     */
    boolean hasVote() {
        RaftConfiguration now = division.getRaftConf();
        boolean leaves = !names(now.getCurrentPeers()).contains(settings.self())
                && division.getRaftLog().getFlushIndex() >= now.getLogEntryIndex();
        return division.getInfo().isAlive() && (division.getInfo().isLeader() || !leaves);
    }

    /**
     * Makes these peers the voters, and leaves passive ones as they are. Blocks until the change is committed; a peer that is new among them is brought up to
     * date first.
     *
     * @param appendEntry writes any entry to the log, and is called repeatedly while the change lasts. Ratis learns how far a new peer is
     *     only from an entry that the peer accepts. If an attempt that timed out has delivered all entries, Ratis would wait for ever.
     * @throws IOException when the change failed or its result is unknown; check {@link #committed} again
     */
    public void change(Set<PeerId> voters, Runnable appendEntry) throws IOException {
        change(
                Stream.concat(
                        voters.stream().map(peer -> RatisTuning.peer(settings, peer)),
                        currentPeers().filter(peer -> !settings.isNode(id(peer)))),
                appendEntry);
    }

    /** Replaces the passive voters and leaves the nodes as they are, in the way that {@link #change} replaces the nodes. */
    public void changePassive(Set<PeerId> voters, Runnable appendEntry) throws IOException {
        change(
                Stream.concat(
                        currentPeers().filter(peer -> settings.isNode(id(peer))),
                        voters.stream().map(RatisTuning::passivePeer)),
                appendEntry);
    }

    /**
     * Takes all priorities away if one is higher than that of this peer. Ratis hands the leadership only to a peer with the highest
     * priority, and returns it there by itself. Blocks until that is committed.
     */
    public void allowToLead(PeerId peer) throws IOException {
        var voters = currentPeers().toList();
        int own = voters.stream()
                .filter(voter -> id(voter).equals(peer))
                .mapToInt(RaftPeer::getPriority)
                .sum();
        if (voters.stream().anyMatch(voter -> voter.getPriority() > own)) {
            prioritize(voters, _ -> 0);
        }
    }

    /** The voters that have a lower priority than the settings give them. */
    public Set<PeerId> demoted() {
        return names(currentPeers()
                .filter(voter -> voter.getPriority() < configuredPriority(voter))
                .toList());
    }

    /** Undoes {@link #allowToLead}. Blocks until that is committed. */
    public void restorePriorities() throws IOException {
        prioritize(currentPeers().toList(), this::configuredPriority);
    }

    private int configuredPriority(RaftPeer voter) {
        return RatisTuning.peer(settings, id(voter)).getPriority();
    }

    /** Fails if the voters are no longer these, so that it cannot undo a change of voters. */
    private void prioritize(List<RaftPeer> voters, ToIntFunction<RaftPeer> priority) throws IOException {
        var arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .setServersInCurrentConf(voters)
                .setServersInNewConf(voters.stream()
                        .map(voter -> RaftPeer.newBuilder(voter)
                                .setPriority(priority.applyAsInt(voter))
                                .build())
                        .toList())
                .build();
        RaftClientReply reply = await(
                server.setConfigurationAsync(new SetConfigurationRequest(
                        client,
                        division.getId(),
                        division.getGroup().getGroupId(),
                        calls.incrementAndGet(),
                        arguments)),
                () -> {});
        if (!reply.isSuccess()) {
            throw new IOException("the priorities of the voters could not be changed", reply.getException());
        }
    }

    private void change(Stream<RaftPeer> voters, Runnable appendEntry) throws IOException {
        var all = voters.toList();
        RaftClientReply reply = await(
                server.setConfigurationAsync(new SetConfigurationRequest(
                        client, division.getId(), division.getGroup().getGroupId(), calls.incrementAndGet(), all)),
                appendEntry);
        if (!reply.isSuccess()) {
            throw new IOException("the voters could not be changed to " + names(all), reply.getException());
        }
    }

    private RaftClientReply await(CompletableFuture<RaftClientReply> reply, Runnable meanwhile) throws IOException {
        long everyMillis = RatisTuning.requestTimeout(settings).multipliedBy(2).toMillis();
        while (true) {
            try {
                return reply.get(everyMillis, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                meanwhile.run();
            } catch (ExecutionException e) {
                throw IOUtils.toIOException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw IOUtils.toInterruptedIOException("the change of the voters was interrupted", e);
            }
        }
    }

    private Stream<RaftPeer> currentPeers() {
        return division.getRaftConf().getCurrentPeers().stream();
    }

    private static Set<PeerId> names(Collection<RaftPeer> peers) {
        return peers.stream().map(VoterSet::id).collect(Collectors.toCollection(TreeSet::new));
    }

    private static PeerId id(RaftPeer peer) {
        return new PeerId(peer.getId().toString());
    }
}

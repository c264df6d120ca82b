package io.genericark.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.store.voter.PeerId;
import io.genericark.store.voter.VoterState;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Three voters that follow by {@link FollowerSteps} alone, two nodes and an object. Only the nodes lead, except when the object's log is
 * handed over. Requests are lost, repeated and late; nodes crash; logs are replaced by snapshots.
 */
class FollowerStepsTest {
    private static final int SEEDS = 1_000;
    private static final int STEPS = 300;
    private static final PeerId STORE = new PeerId("store");
    private static final List<PeerId> NODES = List.of(new PeerId("a"), new PeerId("b"));

    @Test
    void aTermHasOneLeaderAndNothingAcknowledgedIsLost() {
        int elected = 0;
        int committed = 0;
        int handedOver = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Cluster cluster = new Cluster(seed);
            for (int i = 0; i < STEPS; i++) {
                cluster.step();
            }
            elected += cluster.leaders.size();
            committed += cluster.committed.size();
            handedOver += cluster.handedOver;
        }
        assertThat(elected).as("the test reaches what it is about").isGreaterThan(SEEDS);
        assertThat(committed).isGreaterThan(SEEDS);
        assertThat(handedOver).isGreaterThan(SEEDS / 20);
    }

    @Test
    void aRefusedCandidateAndAHeartbeatOfTheSameTermNeedNoWrite() {
        VoterState state = VoterState.EMPTY.inTerm(3).appending(List.of(entry(3, 0)));
        RequestVoteRequestProto older = voteRequest(NODES.getFirst(), 7, TermIndex.valueOf(2, 9), false);
        assertThat(FollowerSteps.vote(state, older).next()).isEqualTo(state);
        AppendEntriesRequestProto heartbeat =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(3).build();
        assertThat(FollowerSteps.append(state, heartbeat).next()).isEqualTo(state);
    }

    private static LogEntryProto entry(long term, long index) {
        return LogEntryProto.newBuilder().setTerm(term).setIndex(index).build();
    }

    private static RaftRpcRequestProto from(PeerId sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8(sender.value()))
                .build();
    }

    private static RequestVoteRequestProto voteRequest(PeerId candidate, long term, TermIndex last, boolean preVote) {
        return RequestVoteRequestProto.newBuilder()
                .setServerRequest(from(candidate))
                .setCandidateTerm(term)
                .setCandidateLastEntry(last.toProto())
                .setPreVote(preVote)
                .build();
    }

    /** What a node does not keep on its disk. */
    private static final class Node {
        private long leads;
        private Set<PeerId> votes = new HashSet<>();
        private final Map<PeerId, Long> next = new HashMap<>();

        void stepDown() {
            leads = 0;
            votes = new HashSet<>();
            next.clear();
        }
    }

    private static final class Cluster {
        private final long seed;
        private final Random random;
        private final Map<PeerId, VoterState> disks = new HashMap<>();
        private final Map<PeerId, Node> nodes = new HashMap<>();
        private final Map<Long, PeerId> leaders = new HashMap<>();
        private final TreeMap<Long, TermIndex> committed = new TreeMap<>();
        private final Map<PeerId, AppendEntriesRequestProto> old = new HashMap<>();
        private int handedOver;

        Cluster(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            disks.put(STORE, VoterState.EMPTY);
            NODES.forEach(node -> {
                disks.put(node, VoterState.EMPTY);
                nodes.put(node, new Node());
            });
        }

        private VoterState disk(PeerId voter) {
            return Objects.requireNonNull(disks.get(voter));
        }

        private @Nullable Node node(PeerId voter) {
            return nodes.get(voter);
        }

        void step() {
            PeerId self = NODES.get(random.nextInt(2));
            Node node = Objects.requireNonNull(node(self));
            PeerId peer = random.nextBoolean() ? STORE : NODES.get(NODES.indexOf(self) == 0 ? 1 : 0);
            switch (random.nextInt(20)) {
                case 0 -> stand(self, node);
                case 1, 2, 3, 4 -> askForVote(self, node, peer);
                case 5, 6, 7 -> propose(self, node);
                case 8 -> node.stepDown();
                case 9 -> takeSnapshot(self);
                case 10 -> repeatOldRequest(peer);
                case 11 -> handOver(self, node);
                default -> append(self, node, peer);
            }
        }

        private void change(PeerId voter, VoterState next) {
            Node node = node(voter);
            if (node != null && next.term() > disk(voter).term()) {
                node.stepDown();
            }
            disks.put(voter, next);
            assertThat(next.entries().stream().map(LogEntryProto::getTerm))
                    .as(
                            "seed %d: terms in the log of %s after %s",
                            seed, voter, next.snapshot().last())
                    .isSorted()
                    .allMatch(term -> term >= next.snapshot().last().getTerm());
        }

        private void stand(PeerId self, Node node) {
            if (node.leads == 0) {
                VoterState disk = disk(self);
                change(self, disk.inTerm(disk.term() + 1).votingFor(self));
                node.votes = new HashSet<>(Set.of(self));
            }
        }

        private void askForVote(PeerId self, Node node, PeerId voter) {
            if (node.votes.isEmpty()) {
                return;
            }
            VoterState mine = disk(self);
            boolean preVote = random.nextInt(4) == 0;
            var answer = FollowerSteps.vote(disk(voter), voteRequest(self, mine.term(), mine.last(), preVote));
            if (preVote) {
                assertThat(answer.next()).isEqualTo(disk(voter));
                return;
            }
            change(voter, answer.next());
            if (answer.answer().getServerReply().getSuccess()) {
                node.votes.add(voter);
                if (node.votes.size() == 2) {
                    lead(self, mine);
                    node.leads = mine.term();
                    node.votes = new HashSet<>();
                    propose(self, node);
                }
            }
        }

        private void lead(PeerId leader, VoterState log) {
            assertThat(leaders.putIfAbsent(log.term(), leader))
                    .as("seed %d: another leader of term %d", seed, log.term())
                    .isNull();
            assertThat(committed.values())
                    .as("seed %d: in the log of %s, leader of term %d", seed, leader, log.term())
                    .allMatch(log::covers);
        }

        private void propose(PeerId self, Node node) {
            if (node.leads > 0) {
                VoterState disk = disk(self);
                disks.put(
                        self,
                        disk.appending(List.of(entry(node.leads, disk.last().getIndex() + 1))));
            }
        }

        private void append(PeerId self, Node node, PeerId follower) {
            if (node.leads == 0) {
                return;
            }
            VoterState mine = disk(self);
            long next = node.next.getOrDefault(follower, mine.last().getIndex() + 1);
            if (next <= mine.snapshot().last().getIndex()) {
                var answer = FollowerSteps.install(disk(follower), snapshotRequest(node.leads), mine.snapshot());
                change(follower, answer.next());
                if (answer.answer().getResult() != InstallSnapshotResult.NOT_LEADER) {
                    node.next.put(follower, mine.snapshot().last().getIndex() + 1);
                }
                return;
            }
            List<LogEntryProto> entries = mine.from(next);
            var request = AppendEntriesRequestProto.newBuilder()
                    .setLeaderTerm(node.leads)
                    .addAllEntries(entries.subList(0, random.nextInt(entries.size() + 1)));
            TermIndex previous = mine.at(next - 1);
            if (next > 0 && previous != null) {
                request.setPreviousLog(previous.toProto());
            }
            old.put(follower, request.build());
            var answer = FollowerSteps.append(disk(follower), request.build());
            change(follower, answer.next());
            if (random.nextInt(5) > 0) {
                learn(node, follower, next, answer.answer(), mine);
            }
        }

        private void learn(Node node, PeerId follower, long next, AppendEntriesReplyProto reply, VoterState mine) {
            if (reply.getResult() == AppendResult.INCONSISTENCY) {
                node.next.put(follower, Math.max(0, reply.getNextIndex() == next ? next - 1 : reply.getNextIndex()));
            } else if (reply.getResult() == AppendResult.SUCCESS && !reply.getIsHearbeat()) {
                node.next.put(follower, reply.getNextIndex());
                TermIndex last = mine.at(reply.getMatchIndex());
                if (last != null && last.getTerm() == node.leads) {
                    commitUpTo(mine, last);
                }
            }
        }

        private void commitUpTo(VoterState log, TermIndex last) {
            for (long i = log.snapshot().last().getIndex() + 1; i <= last.getIndex(); i++) {
                TermIndex entry = Objects.requireNonNull(log.at(i));
                TermIndex before = committed.putIfAbsent(i, entry);
                assertThat(before == null || before.equals(entry))
                        .as("seed %d: entry %d was committed as %s and as %s", seed, i, before, entry)
                        .isTrue();
            }
        }

        private static InstallSnapshotRequestProto snapshotRequest(long term) {
            return InstallSnapshotRequestProto.newBuilder().setLeaderTerm(term).build();
        }

        /** A node replaces what is committed in its own log, or in the object's. */
        private void takeSnapshot(PeerId self) {
            if (!committed.isEmpty()) {
                TermIndex upTo = Objects.requireNonNull(committed.get(committed.lastKey()));
                PeerId voter = random.nextInt(3) == 0 ? STORE : self;
                disks.put(voter, disk(voter).compacted(upTo, ByteString.EMPTY));
            }
        }

        private void repeatOldRequest(PeerId follower) {
            AppendEntriesRequestProto request = old.get(follower);
            if (request != null) {
                change(follower, FollowerSteps.append(disk(follower), request).next());
            }
        }

        /** The object's one term as a leader, as in {@link LogHandover}. */
        private void handOver(PeerId self, Node node) {
            VoterState store = disk(STORE);
            VoterState mine = disk(self);
            if (node.leads > 0 || store.last().compareTo(mine.last()) <= 0) {
                return;
            }
            VoterState stood =
                    store.inTerm(Math.max(store.term(), mine.term()) + 1).votingFor(STORE);
            disks.put(STORE, stood);
            var vote = FollowerSteps.vote(mine, voteRequest(STORE, stood.term(), stood.last(), false));
            change(self, vote.next());
            if (vote.answer().getServerReply().getSuccess()) {
                lead(STORE, stood);
                change(self, new VoterState(stood.term(), STORE, stood.snapshot(), stood.entries()));
                handedOver++;
            }
        }
    }
}

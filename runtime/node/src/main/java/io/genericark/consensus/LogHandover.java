package io.genericark.consensus;

import io.genericark.store.voter.VoterState;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftGroupIdProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the newer log of a {@link PassiveVoter} to this peer, when no other peer is left that could lead. The voter becomes a candidate, wins
 * with its own vote and this peer's, replicates its log, and falls silent. Then this peer wins the next election. Each step is ordinary Raft.
 */
final class LogHandover {
    private static final Logger LOG = LoggerFactory.getLogger(LogHandover.class);
    /** Refused votes before a handover begins, so that a peer with the newer log can win an election first. */
    private static final int REFUSALS = 2;
    /** Bounds the search for the last matching entry, which may take one request for each entry. */
    private static final int MAX_REQUESTS = 10_000;

    private final RaftServer server;
    private final PassiveVoter voter;
    private final AtomicInteger refusals = new AtomicInteger();
    private final AtomicBoolean running = new AtomicBoolean();

    LogHandover(RaftServer server, PassiveVoter voter) {
        this.server = server;
        this.voter = voter;
    }

    void peerAnswered() {
        refusals.set(0);
    }

    /** Records that the voter has refused this peer its vote because its own log is newer. After several refusals, fetches that log. */
    void logIsNewer(RaftGroupId group) {
        if (refusals.incrementAndGet() >= REFUSALS && running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("ark-consensus-handover").start(() -> {
                try {
                    new Candidacy(server.getDivision(group)).run();
                } catch (IOException e) {
                    LOG.warn("The log of {} could not be fetched yet; retrying at the next election", voter.id(), e);
                } finally {
                    refusals.set(0);
                    running.set(false);
                }
            });
        }
    }

    private static TermIndex lastEntry(RaftServer.Division division) {
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        if (last != null) {
            return last;
        }
        SnapshotInfo snapshot = division.getStateMachine().getLatestSnapshot();
        return snapshot == null ? TermIndex.INITIAL_VALUE : snapshot.getTermIndex();
    }

    /** The single term in which the passive voter is candidate and leader. */
    private final class Candidacy {
        private final RaftServer.Division division;

        Candidacy(RaftServer.Division division) {
            this.division = division;
        }

        void run() throws IOException {
            TermIndex own = lastEntry(division);
            long term = division.getInfo().getCurrentTerm();
            Optional<VoterState> candidate = voter.vote(state -> {
                VoterState campaigning =
                        state.inTerm(Math.max(state.term(), term) + 1).votingFor(voter.id());
                return state.last().compareTo(own) > 0
                        ? new PassiveVoter.Step<>(campaigning, Optional.of(campaigning))
                        : new PassiveVoter.Step<>(state, Optional.empty());
            });
            if (candidate.isPresent() && isElected(candidate.get())) {
                handOver(candidate.get(), own);
            }
        }

        private boolean isElected(VoterState candidate) throws IOException {
            return server.requestVote(RequestVoteRequestProto.newBuilder()
                            .setServerRequest(request())
                            .setCandidateTerm(candidate.term())
                            .setCandidateLastEntry(candidate.last().toProto())
                            .build())
                    .getServerReply()
                    .getSuccess();
        }

        private void handOver(VoterState leader, TermIndex own) throws IOException {
            long next = Math.min(own.getIndex(), leader.last().getIndex()) + 1;
            for (int i = 0; i < MAX_REQUESTS; i++) {
                if (next <= leader.snapshot().last().getIndex()) {
                    var _ = server.installSnapshot(snapshot(leader));
                    next = leader.snapshot().last().getIndex() + 1;
                }
                AppendEntriesReplyProto reply = server.appendEntries(entries(leader, next));
                if (reply.getResult() != AppendResult.INCONSISTENCY) {
                    LOG.info("Fetched the log of {} up to {}: {}", voter.id(), leader.last(), reply.getResult());
                    return;
                }
                next = reply.getNextIndex() == next ? next - 1 : reply.getNextIndex();
            }
        }

        private AppendEntriesRequestProto entries(VoterState leader, long from) {
            AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(request())
                    .setLeaderTerm(leader.term())
                    .setLeaderCommit(RaftLog.INVALID_LOG_INDEX)
                    .addAllEntries(leader.from(from));
            TermIndex previous = leader.at(from - 1);
            if (previous != null && from > RaftLog.LEAST_VALID_LOG_INDEX) {
                request.setPreviousLog(previous.toProto());
            }
            return request.build();
        }

        private InstallSnapshotRequestProto snapshot(VoterState leader) {
            TermIndex last = leader.snapshot().last();
            ByteString state = leader.snapshot().state();
            MessageDigest md5 = MD5FileUtil.newMD5();
            md5.update(state.asReadOnlyByteBuffer());
            FileChunkProto file = FileChunkProto.newBuilder()
                    .setFilename(RaftStorageDirectory.STATE_MACHINE_DIR_NAME + "/"
                            + SimpleStateMachineStorage.getSnapshotFileName(last.getTerm(), last.getIndex()))
                    .setTotalSize(state.size())
                    .setData(state)
                    .setFileDigest(UnsafeByteOperations.unsafeWrap(md5.digest()))
                    .setDone(true)
                    .build();
            InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(request())
                    .setLeaderTerm(leader.term())
                    .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                            .setRequestId(UUID.randomUUID().toString())
                            .setTermIndex(last.toProto())
                            .addFileChunks(file)
                            .setTotalSize(state.size())
                            .setDone(true));
            if (leader.snapshot().voters() != null) {
                request.setLastRaftConfigurationLogEntryProto(leader.snapshot().voters());
            }
            return request.build();
        }

        private RaftRpcRequestProto request() {
            return RaftRpcRequestProto.newBuilder()
                    .setRequestorId(RatisTuning.raftId(voter.id()).toByteString())
                    .setReplyId(division.getId().toByteString())
                    .setRaftGroupId(RaftGroupIdProto.newBuilder()
                            .setId(division.getGroup().getGroupId().toByteString()))
                    .setCallId(CallId.getAndIncrement())
                    .build();
        }
    }
}

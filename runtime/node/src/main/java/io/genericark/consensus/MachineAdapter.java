package io.genericark.consensus;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;

/**
 * Adapts a {@link ReplicatedMachine} to Ratis: writes snapshots to files, and reports every way in which Ratis stops as a failure.
 *
 * <p>Ratis calls apply, takeSnapshot and reinitialize on its one updater thread and initialize before that starts.
 */
final class MachineAdapter extends BaseStateMachine {
    private final ReplicatedMachine machine;
    private final Events events;
    private final PeerQueries queries;
    private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
    private final SnapshotTrigger trigger;
    private final long appliedBefore;
    private boolean isReplayed;
    private @Nullable Path snapshots;
    private @Nullable AppliedMark mark;
    private @Nullable Closeable metadataWatch;
    /** True after Ratis has failed to write its metadata. No snapshot is taken then, because the next start restores the voters from the log. */
    private volatile boolean metadataIsStale;

    /** Notifies the adapter's owner; may be called more than once. */
    interface Events {
        void leaderChanged(RaftPeerId leader);

        void ended(String what, @Nullable Throwable cause);
    }

    /** @param appliedBefore the last index that this peer had applied before it was started */
    MachineAdapter(
            ReplicatedMachine machine, Events events, PeerQueries queries, int snapshotEvery, long appliedBefore) {
        this.appliedBefore = appliedBefore;
        trigger = new SnapshotTrigger(this, snapshotEvery);
        this.machine = machine;
        this.events = events;
        this.queries = queries;
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage) throws IOException {
        super.initialize(server, group, raftStorage);
        snapshots = raftStorage.getStorageDir().getStateMachineDir().toPath();
        mark = AppliedMark.open(raftStorage.getStorageDir().getRoot().toPath());
        metadataWatch = AtomicFileOutputStream.onFailure(
                raftStorage.getStorageDir().getCurrentDir().toPath(), this::metadataFailed);
        storage.init(raftStorage);
        getLifeCycle().startAndTransition(this::installLatest, IOException.class);
    }

    /** Stops this peer. Ratis would continue with a term or a configuration that is not durable. */
    private void metadataFailed(Path file, IOException cause) {
        metadataIsStale = true;
        events.ended(file.getFileName() + " could not be written", cause);
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        SingleFileSnapshotInfo received = storage.loadLatestSnapshot();
        if (received != null) {
            SnapshotFiles.makeDurable(received.getFile().getPath());
        }
        getLifeCycle().startAndTransition(this::installLatest, IOException.class);
    }

    private void installLatest() throws IOException {
        SingleFileSnapshotInfo latest = storage.getLatestSnapshot();
        if (latest != null) {
            try (InputStream in =
                    Files.newInputStream(SnapshotFiles.verified(latest.getFile().getPath()))) {
                machine.install(in, latest.getIndex());
            }
            trigger.snapshotTaken(machine.size());
            setLastAppliedTermIndex(latest.getTermIndex());
        }
        endReplayAt(latest == null ? RaftLog.INVALID_LOG_INDEX : latest.getIndex());
    }

    private void endReplayAt(long index) {
        if (!isReplayed && index >= appliedBefore) {
            isReplayed = true;
            machine.replayed();
        }
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        RaftProtos.LogEntryProto entry = transaction.getLogEntry();
        byte[] command = entry.getStateMachineLogEntry().getLogData().toByteArray();
        byte[] answer = applyOrEnd(entry.getIndex(), command);
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        markApplied(entry.getIndex());
        trigger.applied(command.length, machine.size());
        if (machine.needsSnapshot()) {
            trigger.requestOnce();
        }
        return CompletableFuture.completedFuture(message(answer));
    }

    /** Applies a command. An exception stops Ratis' updater, because a peer that skipped a command would diverge for good. */
    private byte[] applyOrEnd(long index, byte[] command) {
        try {
            return machine.apply(index, command);
        } catch (RuntimeException | Error e) {
            events.ended("the state machine could not apply the command at index " + index, e);
            throw e;
        }
    }

    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        super.notifyTermIndexUpdated(term, index);
        markApplied(index);
    }

    private void markApplied(long index) {
        try {
            Objects.requireNonNull(mark, "initialize opens the mark").write(index);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the mark of the last applied entry", e);
        }
        endReplayAt(index);
    }

    @Override
    public long takeSnapshot() throws IOException {
        TermIndex last = getLastAppliedTermIndex();
        if (last == null || last.getIndex() < 0 || snapshots == null || metadataIsStale) {
            return RaftLog.INVALID_LOG_INDEX;
        }
        Path file = SnapshotFiles.write(snapshots, last, machine);
        trigger.snapshotTaken(machine.size());
        storage.updateLatestSnapshot(new SingleFileSnapshotInfo(
                new FileInfo(file, MD5FileUtil.readStoredMd5ForFile(file.toFile())), last.getTerm(), last.getIndex()));
        return last.getIndex();
    }

    /** Answers a linearizable read with the last applied index. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(
                Message.valueOf(Long.toString(getLastAppliedTermIndex().getIndex())));
    }

    /** Answers a query of another peer. */
    @Override
    public CompletableFuture<Message> queryStale(Message query, long minIndex) {
        return queries.answer(query);
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return storage;
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        if (leader != null) {
            events.leaderChanged(leader);
        }
    }

    @Override
    public void notifyLogFailed(Throwable cause, RaftProtos.@Nullable LogEntryProto entry) {
        events.ended("the log could not be written", cause);
    }

    @Override
    public void notifyServerShutdown(RaftProtos.RoleInfoProto role, boolean allServers) {
        events.ended("consensus has shut itself down; see the log for the cause", null);
    }

    /** Reports the end of consensus. Ratis closes the machine last, also after failures that it reports in no other way. */
    @Override
    public void close() throws IOException {
        events.ended("consensus has stopped its state machine", null);
        if (metadataWatch != null) {
            metadataWatch.close();
        }
        if (mark != null) {
            mark.close();
        }
    }

    long size() {
        return machine.size();
    }

    static Message message(byte[] bytes) {
        ByteString content = UnsafeByteOperations.unsafeWrap(bytes);
        return () -> content;
    }
}

package io.genericark.consensus;

import io.genericark.store.voter.VoterState;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This peer's newest snapshot, which compacts the log of a {@link PassiveVoter}. A passive voter has no state machine, so it cannot take snapshots. */
final class LocalSnapshot {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSnapshot.class);

    /** The largest state and log with which a passive voter can be used: each write to it needs several copies of both in memory. */
    private static final long MAX_BYTES = 4 * 1024 * 1024;

    private final RaftServer.Division division;

    LocalSnapshot(RaftServer.Division division) {
        this.division = division;
    }

    /** Whether state and log are small enough for a passive voter. Only earlier versions let them grow beyond that. */
    boolean fitsPassiveVoter() {
        File[] log = division.getRaftStorage().getStorageDir().getCurrentDir().listFiles();
        long logBytes = log == null ? 0 : Stream.of(log).mapToLong(File::length).sum();
        return Math.max(logBytes, ((MachineAdapter) division.getStateMachine()).size()) <= MAX_BYTES;
    }

    VoterState compacted(VoterState state) {
        SnapshotInfo newest = division.getStateMachine().getLatestSnapshot();
        if (newest == null
                || newest.getIndex() <= state.snapshot().last().getIndex()
                || !state.covers(newest.getTermIndex())
                || !fitsPassiveVoter()) {
            return state;
        }
        try {
            byte[] bytes = Files.readAllBytes(
                    SnapshotFiles.verified(newest.getFiles().getFirst().getPath()));
            return state.compacted(newest.getTermIndex(), UnsafeByteOperations.unsafeWrap(bytes));
        } catch (IOException e) {
            LOG.warn("The log of the shared object stays long: the newest snapshot cannot be read", e);
            return state;
        }
    }
}

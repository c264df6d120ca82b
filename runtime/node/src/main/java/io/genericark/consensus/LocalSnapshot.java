package io.genericark.consensus;

import io.genericark.store.voter.VoterState;
import java.io.IOException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** This peer's newest snapshot, which shortens the log of a {@link PassiveVoter}: that one has no machine to take its own from. */
final class LocalSnapshot {
    private static final Logger LOG = LoggerFactory.getLogger(LocalSnapshot.class);

    private final RaftServer.Division division;

    LocalSnapshot(RaftServer.Division division) {
        this.division = division;
    }

    VoterState compacted(VoterState state) {
        SnapshotInfo newest = division.getStateMachine().getLatestSnapshot();
        if (newest == null || newest.getIndex() <= state.snapshot().last().getIndex()) {
            return state;
        }
        try {
            byte[] bytes = SnapshotFiles.read(newest.getFiles().getFirst().getPath());
            return state.compacted(newest.getTermIndex(), ByteString.copyFrom(bytes));
        } catch (IOException e) {
            LOG.warn("The log of the shared object stays long: the newest snapshot cannot be read", e);
            return state;
        }
    }
}

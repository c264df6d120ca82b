package io.genericark.consensus;

import io.genericark.store.voter.VoterState;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/** Puts together a snapshot that a leader sends in several requests. */
final class SnapshotParts {
    private ByteString received = ByteString.EMPTY;
    private int next;

    /**
     * Adds a part.
     *
     * @return the snapshot, when this was its last part
     * @throws IOException when a part before it is missing; the leader then begins again
     */
    synchronized Optional<VoterState.Snapshot> add(InstallSnapshotRequestProto request) throws IOException {
        SnapshotChunkProto part = request.getSnapshotChunk();
        if (part.getRequestIndex() == 0) {
            received = ByteString.EMPTY;
            next = 0;
        }
        if (part.getRequestIndex() != next) {
            throw new IOException("part " + next + " of the snapshot is missing");
        }
        next++;
        for (FileChunkProto file : part.getFileChunksList()) {
            received = received.concat(file.getData());
        }
        return part.getDone() ? Optional.of(whole(request)) : Optional.empty();
    }

    private VoterState.Snapshot whole(InstallSnapshotRequestProto request) {
        ByteString state = received;
        received = ByteString.EMPTY;
        return new VoterState.Snapshot(
                TermIndex.valueOf(request.getSnapshotChunk().getTermIndex()),
                request.hasLastRaftConfigurationLogEntryProto()
                        ? request.getLastRaftConfigurationLogEntryProto()
                        : null,
                state);
    }
}

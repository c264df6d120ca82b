package io.genericark.consensus;

import io.genericark.store.voter.PeerId;
import java.util.SortedSet;
import java.util.TreeSet;
import org.apache.ratis.server.RaftServer;

/** Which other nodes the consensus of this peer reaches. Thread-safe. */
public final class PeerLinks {
    /** The shortest silence that counts: long enough for a TLS handshake on a busy machine. */
    private static final long SHORTEST_SILENCE_MILLIS = 5_000;

    private final RaftServer.Division division;
    private final ConsensusSettings settings;

    PeerLinks(RaftServer.Division division, ConsensusSettings settings) {
        this.division = division;
        this.settings = settings;
    }

    /** The nodes that have answered this leader lately; empty unless this peer leads. */
    public SortedSet<PeerId> answering() {
        long limit = Math.max(
                SHORTEST_SILENCE_MILLIS, RatisTuning.requestTimeout(settings).toMillis());
        SortedSet<PeerId> found = new TreeSet<>();
        for (var follower :
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            PeerId peer = new PeerId(follower.getId().getId().toStringUtf8());
            if (settings.isNode(peer) && follower.getLastRpcElapsedTimeMs() <= limit) {
                found.add(peer);
            }
        }
        return found;
    }
}

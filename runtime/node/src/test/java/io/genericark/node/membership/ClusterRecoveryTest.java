package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.NodeReport.Quorum;
import io.genericark.codec.FormatLevels;
import io.genericark.consensus.ConsensusView;
import io.genericark.consensus.RaftRole;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import io.genericark.store.voter.PeerId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whether node-a refuses a recovery. */
class ClusterRecoveryTest {
    private static final PeerId B = new PeerId("node-b");
    private static final ConsensusView LEADING = log(RaftRole.LEADER, Optional.of(new PeerId("node-a")));
    private static final ConsensusView FOLLOWING = log(RaftRole.FOLLOWER, Optional.of(B));
    private static final ConsensusView ALONE = log(RaftRole.CANDIDATE, Optional.empty());

    @Test
    void aLeaderThatHasLostItsPeerAndTheStoreMayRecover() {
        assertThat(ClusterRecovery.refusal(Quorum.NO, LEADING, List.of(), List.of()))
                .isEmpty();
    }

    @Test
    void aNodeWithQuorumMayNotEvenDuringAnElection() {
        assertThat(ClusterRecovery.refusal(Quorum.YES, ALONE, List.of(), List.of()))
                .hasValueSatisfying(why -> assertThat(why).startsWith("the cluster has quorum"));
    }

    @Test
    void aPeerThatAnswersOnlyInTheLogPreventsIt() {
        assertNamesB(ClusterRecovery.refusal(Quorum.NO, LEADING, List.of(B), List.of()));
        assertNamesB(ClusterRecovery.refusal(Quorum.NO, FOLLOWING, List.of(), List.of()));
    }

    @Test
    void aPeerThatGreetsPreventsItUnlessItHasNoLog() {
        assertNamesB(ClusterRecovery.refusal(Quorum.NO, ALONE, List.of(), List.of(ofB(Standing.WITHOUT_LEADER))));
        assertThat(ClusterRecovery.refusal(Quorum.NO, ALONE, List.of(), List.of(ofB(Standing.EMPTY))))
                .isEmpty();
    }

    private static void assertNamesB(Optional<String> refusal) {
        assertThat(refusal).hasValueSatisfying(why -> assertThat(why).startsWith("node-b is running and has a log"));
    }

    private static ConsensusView log(RaftRole role, Optional<PeerId> leader) {
        return new ConsensusView(role, leader, 1, 1, 1, List.of());
    }

    private static Hello ofB(Standing standing) {
        return new Hello(
                B.value(),
                1,
                1,
                Hello.NONE,
                standing,
                Hello.NONE,
                Welcome.NONE,
                Hello.NONE,
                0,
                new Build(FormatLevels.NEWEST, ""));
    }
}

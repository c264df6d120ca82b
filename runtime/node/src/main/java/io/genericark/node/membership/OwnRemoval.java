package io.genericark.node.membership;

import io.genericark.consensus.RatisConsensus;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Welcome;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.ReplicatedState;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * An operator removes this node: it hands over its resources and leaves the cluster, as at every stop. It ends when the others no longer need
 * its vote in the log, so that they keep quorum all the time. {@link #mayEnd} is for one thread.
 */
public final class OwnRemoval {
    /** The longest wait for the others to do without this node's vote. Without quorum, they never can. */
    private static final long LONGEST_NANOS = Duration.ofSeconds(10).toNanos();

    private final NodeId self;
    private final ReplicatedState replicatedState;
    private final ConsensusLog log;
    /** Nodes whose last hello says that this one is none of theirs. */
    private final Set<String> refusing = ConcurrentHashMap.newKeySet();

    private volatile boolean begun;
    private OptionalLong waitingSince = OptionalLong.empty();

    OwnRemoval(NodeId self, ReplicatedState replicatedState, ConsensusLog log) {
        this.self = self;
        this.replicatedState = replicatedState;
        this.log = log;
    }

    /** Begins the removal if this state says that the node has to stop. Returns true only the first time. */
    boolean begins(ClusterState state, long incarnation) {
        var change = state.reconfiguration().nodes();
        var begins = !begun && change != null && change.stops(state, self, incarnation);
        begun |= begins;
        return begins;
    }

    /** Records whether a member's hello says that this node is no longer in the cluster. */
    public void hear(Hello hello) {
        if (hello.welcome() == Welcome.NOT_A_NODE) {
            refusing.add(hello.from());
        } else {
            refusing.remove(hello.from());
        }
    }

    /** Whether the others exclude this node from the log on purpose. */
    boolean isDone() {
        return hasLeft() || isRefused();
    }

    /** Whether this node ends because an operator removes it. After a removal that was undone, it ends as at any stop. */
    boolean isRemoved() {
        return (begun && !isUndone(replicatedState.state())) || isRefused();
    }

    private boolean isUndone(ClusterState state) {
        var change = state.reconfiguration().nodes();
        return state.nodes().containsKey(self) && (change == null || !self.equals(change.removing()));
    }

    /** What an administrator reads when the node ends; empty when it is not removed. */
    String words() {
        return isRemoved()
                ? "; it is not part of the cluster any more, because an operator has removed it. To add this machine"
                        + " again, delete its state-dir first"
                : "";
    }

    /**
     * Whether a member says that this node is not in the cluster. That does not count without a log: such a node has not
     * been added yet.
     */
    private boolean isRefused() {
        return !refusing.isEmpty() && log.consensus().isPresent();
    }

    private boolean hasLeft() {
        var node = replicatedState.state().nodes().get(self);
        return begun && (node == null || node.presence() == MembershipState.LEFT);
    }

    /** Whether a node that has stopped everything may end, too. To be asked again and again. */
    public boolean mayEnd(long now) {
        if (!hasLeft() || log.consensus().filter(RatisConsensus::hasVote).isEmpty()) {
            return true;
        }
        var since = waitingSince.orElse(now);
        waitingSince = OptionalLong.of(since);
        return now - since > LONGEST_NANOS;
    }
}

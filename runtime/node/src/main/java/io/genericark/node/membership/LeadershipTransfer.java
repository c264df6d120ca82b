package io.genericark.node.membership;

import io.genericark.consensus.RaftRole;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.node.common.ConsensusLog;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the leadership of the log from a node with services to one without, so that a failover needs no election. For one thread; blocks.
 *
 * <p>The log takes no commands during a transfer, so it begins a few seconds after services have arrived, and is seldom repeated after a failure.
 */
final class LeadershipTransfer {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipTransfer.class);
    private static final int ROUNDS_BEFORE_TRANSFER = 2;
    private static final int ROUNDS_AFTER_FAILURE = 150;

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final ConsensusLog log;
    private final CutLinks cutLinks;
    private int roundsLeft = ROUNDS_BEFORE_TRANSFER;

    LeadershipTransfer(NodeId self, Supplier<ClusterState> state, ConsensusLog log, CutLinks cutLinks) {
        this.self = self;
        this.state = state;
        this.log = log;
        this.cutLinks = cutLinks;
    }

    void tick() {
        cutLinks.tick();
        var successor = log.view().role() == RaftRole.LEADER ? successor(state.get(), self) : Optional.<NodeId>empty();
        if (successor.isEmpty()) {
            roundsLeft = ROUNDS_BEFORE_TRANSFER;
        } else if (--roundsLeft <= 0 && cutLinks.tryAllowTransfer(successor.get())) {
            transfer(successor.get());
        }
    }

    private void transfer(NodeId to) {
        try {
            log.consensus().orElseThrow().transferLeadership(new PeerId(to.value()));
            LOG.info("handed the consensus leadership to {}, which has no services", to);
        } catch (IOException e) {
            roundsLeft = ROUNDS_AFTER_FAILURE;
            LOG.info(
                    "{} stays the consensus leader, so its failover would include an election: {}",
                    self,
                    e.getMessage());
        }
    }

    /**
     * The node that should lead instead; empty when the leader has no services, or no healthy node is without them. With a witness, Ratis
     * itself makes that one the leader, and accepts no other.
     */
    static Optional<NodeId> successor(ClusterState state, NodeId leader) {
        var nodes = state.nodes().values();
        if (!hasServices(state, leader) || nodes.stream().anyMatch(node -> node.role() == NodeRole.WITNESS)) {
            return Optional.empty();
        }
        return nodes.stream()
                .filter(node -> isHealthy(node) && !hasServices(state, node.id()))
                .map(ClusterNode::id)
                .max(Comparator.naturalOrder()); // by default the last one to get services
    }

    private static boolean isHealthy(ClusterNode node) {
        return node.presence() == MembershipState.JOINED
                && node.mode() != NodeMode.MAINTENANCE
                && node.suspectedBy().isEmpty();
    }

    static boolean hasServices(ClusterState state, NodeId node) {
        return state.placements().values().stream().anyMatch(placement -> node.equals(placement.owner()));
    }
}

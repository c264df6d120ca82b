package io.genericark.admin;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.StoreProblems;
import io.genericark.core.state.StoreProblems.Unusable;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Whether the cluster keeps quorum while one node is stopped, for an upgrade or a reboot. Pure.
 *
 * <p>When several nodes are about to be stopped at the same time, the order of the log decides: a node waits for those that were in
 * maintenance, or stopping, before it was, and counts on the others to wait for it.
 *
 * @param report of the node that is asked
 */
public record DisruptionBudget(ClusterState state, NodeReport report) {
    private static final long NOT_PLANNED = Long.MAX_VALUE;

    /** The answer about one node. */
    public sealed interface Answer {}

    public record Now() implements Answer {}

    /** The disruption is not allowed yet: for example, other voters have to come back first. */
    public record Later(Message why, String next) implements Answer {
        public Later(String why, String next) {
            this(Message.dynamic(why), next);
        }
    }

    /** The disruption is not allowed even when all other nodes run. */
    public record Never(String why, String next) implements Answer {}

    /** Whether this node may be stopped. */
    public Answer of(NodeId node) {
        var store = state.store() == null ? 0 : 1;
        var others = state.nodes().values().stream()
                .filter(other -> !other.id().equals(node))
                .toList();
        var voters = others.size() + 1 + store;
        if (voters > 1 && others.size() + store < state.majority()) {
            return new Never(
                    "there is no majority without " + node + ": the cluster has " + voters
                            + " voters, so the other node would stop its services",
                    "add a third vote, see docs/guides/two-nodes.md; or accept that: systemctl stop ark");
        }
        var away = others.stream().filter(other -> !staysWithout(node, other)).toList();
        var unusable = store == 0 ? Optional.<Unusable>empty() : unusableStore(others, away);
        var left = others.size() - away.size() + (unusable.isPresent() ? 0 : store);
        return voters == 1 || left >= state.majority() ? new Now() : later(node, away, left, voters, unusable);
    }

    /** Why the nodes that stay could not use the store. They need its vote, and the node that is asked may not be one of them. */
    private Optional<Unusable> unusableStore(List<ClusterNode> others, List<ClusterNode> away) {
        return others.stream()
                .filter(other -> !away.contains(other))
                .flatMap(other -> StoreProblems.of(other).stream())
                .findFirst()
                .or(() -> report.store().votes() > 0
                        ? Optional.empty()
                        : Optional.of(new Unusable(
                                Message.of("the store does not answer"), Message.of("ark cluster quorum"))));
    }

    private Later later(NodeId node, List<ClusterNode> away, int left, int voters, Optional<Unusable> store) {
        var reasons = away.stream().map(n -> n.id() + " is " + word(n)).collect(Collectors.joining(", "));
        if (store.isPresent()) {
            reasons += (reasons.isEmpty() ? "" : ", ") + store.get().why().text();
        }
        return new Later(
                "without " + node + ", " + left + " of " + voters + " voters would run, and a majority is "
                        + state.majority() + ": " + reasons,
                away.isEmpty()
                        ? store.map(each -> each.next().text()).orElse("ark cluster quorum")
                        : next(away.getFirst()));
    }

    private static String next(ClusterNode away) {
        return away.hasMaintenance()
                ? "if no work is under way on " + away.id() + ": start ark there; then: ark node maintenance "
                        + away.id() + " off"
                : "ark node show " + away.id();
    }

    private String word(ClusterNode node) {
        if (node.hasMaintenance()) {
            return "in maintenance";
        }
        return switch (node.presence()) {
            case ABSENT -> "not there yet";
            case LEFT -> "stopped";
            case LOST -> "lost";
            case LEAVING -> "stopping";
            case JOINED -> "not answering";
        };
    }

    /** Whether another node will run while this one is stopped. */
    private boolean staysWithout(NodeId node, ClusterNode other) {
        var planned = plannedAt(other);
        return other.presence().mayAct()
                && other.suspectedBy().isEmpty()
                && answers(other.id())
                && (planned == NOT_PLANNED || planned > plannedAt(node));
    }

    private boolean answers(NodeId node) {
        return node.equals(report.node())
                || report.peers().stream().anyMatch(p -> p.node().equals(node) && p.pathsUp() > 0);
    }

    private long plannedAt(NodeId node) {
        var known = state.nodes().get(node);
        return known == null ? NOT_PLANNED : plannedAt(known);
    }

    /** The index at which the log first knew that the node would be stopped; 0 when the event is no longer kept. */
    private long plannedAt(ClusterNode node) {
        if (node.hasMaintenance()) {
            return latest(node, MessageId.NODE_MODE_CHANGED);
        }
        return node.presence() == MembershipState.LEAVING
                ? latest(node, MessageId.NODE_STOPPING, MessageId.NODE_STOPPING_UNPROTECTED)
                : NOT_PLANNED;
    }

    private long latest(ClusterNode node, MessageId... ids) {
        return state.events().stream()
                .filter(event -> event.subject().equals(node.id().value())
                        && event.message().is(ids))
                .mapToLong(ClusterEvent::index)
                .max()
                .orElse(0);
    }
}

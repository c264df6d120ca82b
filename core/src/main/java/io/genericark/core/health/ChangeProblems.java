package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeChange;
import io.genericark.core.state.StoreChange;
import io.genericark.core.state.StoreProblems;
import io.genericark.core.state.TimingChange;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Changes of the cluster itself that wait for something, with the commands that finish or undo them. */
public final class ChangeProblems {
    private ChangeProblems() {}

    static List<Problem> of(ClusterState state) {
        var changes = state.reconfiguration();
        return Stream.of(
                        Stream.ofNullable(changes.timing())
                                .filter(change -> change.stage() == TimingChange.Stage.PROPOSED)
                                .map(change -> unfinished(state, change)),
                        Stream.ofNullable(changes.nodes()).map(change -> unfinished(state, change)),
                        Stream.ofNullable(changes.store())
                                .filter(change -> change.isFound(state))
                                .map(change -> unfinished(state, change)))
                .flatMap(problems -> problems)
                .toList();
    }

    /** The warning that both nodes are needed: the old store stops voting before the new one starts. */
    private static Problem unfinished(ClusterState state, StoreChange change) {
        return Problem.warning(
                Kind.STATE,
                "store change",
                state.cluster(),
                StoreProblems.beingAdded(change.address()),
                Advice.steps("keep both nodes running, and follow the change: {}", Remedies.followEvents()));
    }

    private static Problem unfinished(ClusterState state, TimingChange change) {
        return Problem.warning(
                Kind.STATE,
                "timing",
                state.cluster(),
                progress(state, change),
                Advice.choice(
                        "{}; to withdraw it: {}",
                        Remedies.inspect("ark node list"),
                        Remedies.setTiming(state.timing())));
    }

    /** How far the change has come. */
    public static Message progress(ClusterState state, TimingChange change) {
        var unanswered = state.nodes().values().stream()
                .filter(node -> node.presence().mayAct() && !change.agreed().contains(node.id()))
                .map(ClusterNode::id)
                .toList();
        return switch (change.stage()) {
            case PROPOSED ->
                Message.of(
                        MessageId.TIMING_AWAITS_NODES,
                        change.to().words(),
                        unanswered.isEmpty()
                                ? Message.of("the last change of voters to be confirmed")
                                : Message.of("the answer of {}", Message.words(unanswered)));
            case UNCONFIRMED ->
                Message.of(MessageId.TIMING_AWAITS_LEASES, change.to().words());
        };
    }

    /** How far the change has come. */
    public static Message progress(ClusterState state, NodeChange change) {
        return switch (change.next(state)) {
            case ADD -> Message.of(MessageId.NODE_AWAITS_LOG, change.adding());
            case JOIN -> Message.of(MessageId.NODE_CAUGHT_UP, change.adding());
            case STOP -> Message.of(MessageId.REMOVED_NODE_HANDS_OVER, change.removing());
            case REMOVE -> Message.of(MessageId.REMOVED_NODE_STILL_VOTES, change.removing());
        };
    }

    private static Problem unfinished(ClusterState state, NodeChange change) {
        var step = change.next(state);
        var adds = step == NodeChange.Step.ADD || step == NodeChange.Step.JOIN;
        var node = Objects.requireNonNull(adds ? change.adding() : change.removing());
        return Problem.warning(
                Kind.STATE,
                "change " + node,
                node,
                progress(state, change),
                adds
                        ? Advice.choice("{}; to undo it: {}", Remedies.startArk(node), Remedies.removeNode(node))
                        : Advice.choice(
                                "{}; to undo it: {}",
                                Remedies.followEvents(),
                                Remedies.decide("ark node add {}", node)));
    }
}

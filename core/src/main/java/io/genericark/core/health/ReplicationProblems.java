package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.rules.data.ReplicationForecast;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Standbys that do not follow their primary, writes that wait for them, and replicated resources that would not fail over. */
public final class ReplicationProblems {
    static final Advice DATA_STATUS = Advice.of(Remedies.inspect("ark data"));

    private ReplicationProblems() {}

    static List<Problem> of(ClusterState state) {
        var found = new ArrayList<Problem>();
        state.replication().forEach((tag, replication) -> {
            var owner = state.placementOf(tag).owner();
            var resource = state.resources().get(tag);
            if (!replication.isOn() || owner == null || resource == null) {
                return;
            }
            var hierarchy = Hierarchies.of(state, tag);
            if (resource.wanted() && state.statusOf(tag, owner).state().inService()) {
                waitingWrites(state, tag).ifPresent(found::add);
                found.addAll(of(state, tag, owner));
            } else if (!resource.wanted()
                    && state.anyWanted(hierarchy)
                    && resource.priorities().size() > 1) {
                var what = Message.of(MessageId.WOULD_NOT_FAIL_OVER, hierarchy.name());
                found.add(Problem.warning(Kind.STATE, "replication " + tag, tag, what, Advice.of(Remedies.start(tag)))
                        .withWhy(Message.of(
                                "it moves only with {}, whose copies are not kept current while it is out of service",
                                tag)));
            }
        });
        return found;
    }

    /** The problem of writes that wait: the primary is told to wait for more standbys than follow it, and has reported that it does. */
    public static Optional<Problem> waitingWrites(ClusterState state, Tag tag) {
        var replication = state.replicationOf(tag);
        var owner = state.placementOf(tag).owner();
        if (owner == null
                || !state.statusOf(tag, owner).state().inService()
                || !replication.acknowledgers().areTooFew()
                || replication.report().acknowledgers().count() == 0) {
            return Optional.empty();
        }
        var next = Advice.choice(
                "{}; to go on without them: {}",
                DATA_STATUS,
                Remedies.decide("ark resource set {} --policy replication=synchronous", tag));
        return Optional.of(Problem.error(Kind.STATE, "writes " + tag, tag, Message.of(MessageId.WRITES_WAIT, tag), next)
                .withWhy(Message.of("too few replicas follow {} for replication=strict", owner)));
    }

    private static List<Problem> of(ClusterState state, Tag tag, NodeId primary) {
        var found = new ArrayList<Problem>();
        var following = new ArrayList<NodeId>();
        var nodes =
                Objects.requireNonNull(state.resources().get(tag)).priorities().keySet();
        for (var node : nodes) {
            var obstacle = CopyObstacles.ofReplica(state, tag, node);
            if (obstacle != null) {
                var what = Message.of(MessageId.COPY_CANNOT_TAKE_OVER, node, obstacle);
                found.add(Problem.warning(Kind.STATE, "data " + tag + " " + node, tag, what, DATA_STATUS));
            } else if (!node.equals(primary)) {
                following.add(node);
            }
            if (state.replicationOf(tag).report().standby(node).stalled()) {
                var what = Message.of(MessageId.COPY_NOT_REPLAYING, tag, node);
                found.add(Problem.warning(Kind.STATE, "replay " + tag + " " + node, tag, what, DATA_STATUS)
                        .withWhy(Message.of("its queries see old data, and its promotion would take longer")));
            }
        }
        var policy = state.replicationOf(tag).policy();
        if (!following.isEmpty()
                && following.stream().noneMatch(node -> ReplicationForecast.wouldBePromoted(state, tag, node))) {
            var what = Message.of(MessageId.WOULD_NOT_FAIL_OVER, tag);
            var mayLose = policy.mode() == ReplicationPolicy.Mode.ASYNCHRONOUS;
            var allow = Advice.choice(
                    "{}; to allow more: {}",
                    DATA_STATUS,
                    Remedies.decide("ark resource set {} --policy accept-loss=AMOUNT", tag));
            var why = mayLose
                    ? Message.of("no replica is within accept-loss={}", policy.acceptLoss())
                    : Message.of("only {} is known to have every acknowledged write", primary);
            found.add(Problem.warning(Kind.STATE, "replication " + tag, tag, what, mayLose ? allow : DATA_STATUS)
                    .withWhy(why));
        }
        return found;
    }
}

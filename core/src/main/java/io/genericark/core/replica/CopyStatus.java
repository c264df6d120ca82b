package io.genericark.core.replica;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.replication.Replication;
import io.genericark.core.resource.DataState;
import io.genericark.core.rules.data.ReplicationForecast;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One copy of a replicated resource, as the status, the metrics and the page show it.
 *
 * @param state null when it is not known
 * @param lag how far it is behind the primary, in {@code unit}; null when that is not known
 * @param replayLag how far its queries are behind; null when that is not known
 * @param note what there is to add; may be empty
 */
public record CopyStatus(
        Tag tag,
        NodeId node,
        Role role,
        @Nullable DataState state,
        @Nullable Long lag,
        @Nullable Long replayLag,
        String unit,
        Message note) {
    private static final Message NOTHING = Message.of("");

    /** What the copy does. */
    public enum Role {
        PRIMARY,
        /** A standby that the log counts on for acknowledged writes. */
        SYNCHRONOUS,
        ASYNCHRONOUS,
        /** The resource has no primary. */
        NONE;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The copies of every replicated resource, on each node that it is extended to. */
    public static List<CopyStatus> all(ClusterState state) {
        return state.replication().keySet().stream()
                .flatMap(tag -> of(state, tag).stream())
                .toList();
    }

    /** The copies of one resource; empty unless it is replicated. */
    public static List<CopyStatus> of(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        var replication = state.replicationOf(tag);
        if (resource == null || !replication.isOn()) {
            return List.of();
        }
        var hasPrimary = state.placementOf(tag).owner() != null && resource.wanted();
        return resource.priorities().keySet().stream()
                .map(node -> hasPrimary ? reported(state, tag, node) : withoutPrimary(tag, replication, node))
                .toList();
    }

    private static CopyStatus reported(ClusterState state, Tag tag, NodeId node) {
        var replication = state.replicationOf(tag);
        var report = replication.report();
        if (node.equals(replication.primary())) {
            return new CopyStatus(tag, node, Role.PRIMARY, DataState.CURRENT, 0L, 0L, report.unit(), NOTHING);
        }
        var role = replication.witnesses().nodes().contains(node) ? Role.SYNCHRONOUS : Role.ASYNCHRONOUS;
        var lag = report.lag(node).stream().boxed().findFirst().orElse(null);
        var replayLag = report.replayLag(node).stream().boxed().findFirst().orElse(null);
        var link = report.standby(node).link();
        var obstacle = ReplicationForecast.obstacle(state, tag, node);
        var copyState = replication.rebuilds().containsKey(node)
                ? DataState.INCONSISTENT
                : switch (link) {
                    case FOLLOWING -> obstacle == null ? DataState.CURRENT : DataState.OUTDATED;
                    case CATCHING_UP, DISCONNECTED -> replication.isReported() ? DataState.OUTDATED : null;
                    case CONNECTING -> null;
                };
        var stalled = report.standby(node).stalled() ? Message.of("it does not apply what it receives") : NOTHING;
        var note = Objects.requireNonNullElse(obstacle, stalled);
        return new CopyStatus(tag, node, role, copyState, lag, replayLag, report.unit(), note);
    }

    /** Whether this is the copy of the last primary, which has not said where it ended. */
    public boolean isSilentPrimary(Replication replication) {
        var election = replication.election();
        return role == Role.NONE
                && node.equals(replication.primary())
                && (election == null || election.positionOf(node) == null);
    }

    private static CopyStatus withoutPrimary(Tag tag, Replication replication, NodeId node) {
        var unit = replication.report().unit();
        var election = replication.election();
        var position = election == null ? null : election.positionOf(node);
        var refusal = election == null ? null : election.refusals().get(node);
        if (position == null) {
            var isLast = node.equals(replication.primary());
            var note = isLast ? Message.of("it was the last primary") : Objects.requireNonNullElse(refusal, NOTHING);
            return new CopyStatus(tag, node, Role.NONE, null, null, null, unit, note);
        }
        var at = Message.of("at offset {} of epoch {}", position.offset(), position.epoch());
        return refusal == null
                ? new CopyStatus(tag, node, Role.NONE, null, null, null, unit, at)
                : new CopyStatus(
                        tag,
                        node,
                        Role.NONE,
                        DataState.OUTDATED,
                        null,
                        null,
                        unit,
                        Message.joined(List.of(at, refusal)));
    }
}

package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.replication.Standby;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;

/** How far a step of {@code ark data restart} has got. Pure. */
public final class RestartProgress {
    private RestartProgress() {}

    /** Done when the primary has seen the restarted replica follow. */
    public static Progress of(ClusterState state, Tag tag, NodeId replica) {
        var restart = state.replicationOf(tag).restart();
        if (restart == null
                || !restart.node().equals(replica)
                || state.placementOf(tag).owner() == null) {
            return new Progress.Failed(interrupted(tag));
        }
        var node = state.nodes().get(replica);
        if (node == null || node.presence() != MembershipState.JOINED) {
            return new Progress.Failed(
                    Message.of("{} does not run, or is in maintenance. Next: ark node list", replica));
        }
        var obstacle = CopyObstacles.ofReplica(state, tag, replica);
        var restarting = new Progress.Going(Message.of(MessageId.RESTARTING_COPY, tag, replica));
        var isUnchecked = state.replicationOf(tag).report().standby(replica).link() == Standby.Link.CONNECTING;
        return switch (restart.stage()) {
            case PENDING -> restarting;
            case FAILED ->
                new Progress.Failed(Message.of(
                        MessageId.COPY_RESTART_FAILED, tag, replica, Message.unstructured(restart.detail())));
            case DONE ->
                obstacle == null
                        ? new Progress.Done(Message.of(MessageId.COPY_RESTARTED, tag, replica))
                        : isUnchecked ? restarting : new Progress.Going(Message.of("{}: {}", replica, obstacle));
        };
    }

    /** Done when each replica follows the new primary, or is no longer expected to connect. */
    public static Progress afterSwitchover(ClusterState state, Tag tag, NodeId primary) {
        var replication = state.replicationOf(tag);
        if (!primary.equals(state.placementOf(tag).owner())) {
            return new Progress.Failed(interrupted(tag));
        }
        var isSettled = replication.isReported()
                && replication.report().standbys().values().stream()
                        .map(Standby::link)
                        .allMatch(link -> link == Standby.Link.FOLLOWING || link == Standby.Link.DISCONNECTED);
        var text = Message.of("waiting for the replicas of {} to follow {}", tag, primary);
        return isSettled ? new Progress.Done(text) : new Progress.Going(text);
    }

    public static Message interrupted(Tag tag) {
        return Message.of("something else has stopped, moved or restarted {} meanwhile. Next: ark data", tag);
    }
}

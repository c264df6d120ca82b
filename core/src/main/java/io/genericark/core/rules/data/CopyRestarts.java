package io.genericark.core.rules.data;

import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.replication.CopyRestart;
import io.genericark.core.replication.Replication;
import io.genericark.core.replication.Standby;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.rules.ReportLimits;
import io.genericark.core.rules.candidates.CopyObstacles;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.NodeMode;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Restarts one replica at a time, and only while all others follow the primary. Commits do not wait for that replica meanwhile.
 *
 * <p>The step that logs the restart also tells the primary to wait for other replicas instead, where the policy allows that. Two restarts
 * at once could leave the primary without any replica: its writes would then wait, or exist on one machine only.
 */
public final class CopyRestarts {
    private CopyRestarts() {}

    public static void request(ClusterTransaction tx, Command.RestartCopy c) {
        var tag = c.tag();
        var resource = Preconditions.knownResource(tx, tag);
        var replication = tx.replicationOf(tag);
        var state = tx.state();
        var owner = state.placementOf(tag).owner();
        if (!replication.isOn()) {
            throw RejectedException.because("{} has no replication policy. Next: ark resource restart {}", tag, tag);
        }
        if (!resource.priorities().containsKey(c.node())) {
            throw RejectedException.because("{} is not extended to {}", tag, c.node());
        }
        if (owner == null || !state.statusOf(tag, owner).state().inService() || !replication.isReported()) {
            throw RejectedException.because("{} has no primary in service. Next: ark why {}", tag, tag);
        }
        if (c.node().equals(owner)) {
            throw RejectedException.because("{} is the primary of {}. Next: ark data restart {}", owner, tag, tag);
        }
        if (resource.monitoring() != Monitoring.ON) {
            throw RejectedException.because(
                    "{} is in maintenance, so its copies are left alone. Next: ark status", tag);
        }
        for (var node : resource.priorities().keySet()) {
            if (!node.equals(owner)) {
                requireReady(tx, tag, node, c.node());
            }
        }
        tx.replication(
                tag, replication.withRestart(new CopyRestart(c.node(), tx.index, CopyRestart.Stage.PENDING, "")));
        tx.info(tag, MessageId.RESTARTING_COPY, tag, c.node());
    }

    private static void requireReady(ClusterTransaction tx, Tag tag, NodeId replica, NodeId restarted) {
        var node = Objects.requireNonNull(tx.nodes.get(replica));
        var replication = tx.replicationOf(tag);
        var isRestarted = replica.equals(restarted);
        if (node.presence() != MembershipState.JOINED || (isRestarted && node.mode() == NodeMode.MAINTENANCE)) {
            throw RejectedException.because("{} does not run, or is in maintenance. Next: ark node list", replica);
        }
        if (replication.restartOf(replica) != 0) {
            throw isRestarted
                    ? RejectedException.stale("the copy of {} on {} is being restarted", tag, replica)
                    : RejectedException.because("the copy of {} on {} is being restarted", tag, replica);
        }
        var obstacle = CopyObstacles.ofReplica(tx.state(), tag, replica);
        if (obstacle != null && (!isRestarted || replication.rebuilds().containsKey(replica))) {
            throw RejectedException.because("{} is not ready: {}. Next: ark data", replica, obstacle);
        }
    }

    public static void finish(ClusterTransaction tx, Command.CopyRestarted c) {
        var restart = c.restart();
        var replication = tx.replicationOf(c.tag());
        if (replication.restartOf(restart.node()) != restart.request()) {
            throw RejectedException.stale("{} has already reported this about {}", restart.node(), c.tag());
        }
        var detail = StoredText.shortened(restart.detail(), ReportLimits.LONGEST_TEXT);
        var after =
                replication.withRestart(new CopyRestart(restart.node(), restart.request(), restart.stage(), detail));
        var isBack = restart.stage() == CopyRestart.Stage.DONE;
        tx.replication(
                c.tag(),
                relinked(tx, after, restart.node(), isBack ? Standby.Link.CONNECTING : Standby.Link.DISCONNECTED));
        if (isBack) {
            tx.info(c.tag(), MessageId.COPY_RESTARTED, c.tag(), restart.node());
        } else {
            tx.warning(c.tag(), MessageId.COPY_RESTART_FAILED, c.tag(), restart.node(), detail);
        }
    }

    /**
     * Overwrites the link of a restarted replica in the primary's report. The primary may have missed the restart. Only a check that begins
     * from now on says that the replica follows.
     */
    private static Replication relinked(
            ClusterTransaction tx, Replication replication, NodeId node, Standby.Link link) {
        var standbys = new TreeMap<>(replication.report().standbys());
        standbys.put(node, new Standby(link, replication.report().standby(node).offset()));
        return replication.reported(replication.report().with(standbys), tx.index, replication.reportedMillis());
    }
}

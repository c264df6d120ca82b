package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.NodeReport;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.node.FencingOrder;
import io.genericark.core.rules.fencing.Fences;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingCheck;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.FencingAttempts;
import io.genericark.node.execution.KitAnswers;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Shuts another node down because an operator asks for it. To the cluster that is a power failure like any other: it confirms nothing, and
 * shortens no wait. Blocks until the kit has finished and the node is silent.
 */
record RequestedFencing(NodeId self, FencingAttempts.Host host, Supplier<NodeReport> report, Pause pause) {
    /** Lets time pass. */
    interface Pause {
        void sleep(long millis) throws InterruptedException;
    }

    AdminReply shutDown(ClusterState state, NodeId node) {
        if (report.get().quorum() == NodeReport.Quorum.NO) { // the other node may be part of the majority, and serve
            return new AdminReply.Failed(Failure.NO_QUORUM, Message.of("{} reaches no majority", self));
        }
        var fencing = state.fencing();
        var known = state.nodes().get(node);
        if (known == null) {
            return new AdminReply.Failed(
                    Failure.NOT_FOUND, Message.of("there is no node {}. Next: ark node list", node));
        }
        if (fencing == null || node.equals(self)) {
            return new AdminReply.Failed(
                    Failure.REFUSED, Message.of("{} cannot shut {} down. Next: ark status", self, node));
        }
        if (FencedNodes.hasWrongTarget(state, node)) {
            return new AdminReply.Failed(
                    Failure.REFUSED, Message.of("{}. Next: {}", FencingCheck.wrongTarget(node), "ark status"));
        }
        var settings = fencing.settings();
        var answer = new CompletableFuture<FromHost.Finished>();
        var number = host.fence(
                new FencingOrder(
                        FencingOrder.Wish.ACT,
                        node,
                        known.incarnation(),
                        0,
                        settings.kit(),
                        settings.parametersFor(node),
                        settings.timeoutMillis()),
                answer);
        try {
            var finished = answer.get();
            return finished.outcome() == Outcome.OK
                    ? awaitSilence(node, state.timing())
                    : uncertain(node, Message.unstructured(finished.reason()));
        } catch (ExecutionException e) {
            return uncertain(node, Message.unstructured(KitAnswers.whyMissing(e)));
        } catch (InterruptedException e) {
            host.cancel(number);
            Thread.currentThread().interrupt();
            return uncertain(node, Message.of(MessageId.NODE_STOPPING, self));
        }
    }

    private AdminReply awaitSilence(NodeId node, Timing timing) throws InterruptedException {
        var silenceMillis = TimeUnit.NANOSECONDS.toMillis(Fences.silenceNanos(timing));
        for (var waited = 0L; isHeard(node, silenceMillis); waited += timing.heartbeatMillis()) {
            if (waited >= 2 * silenceMillis) {
                return uncertain(node, Fences.STILL_HEARD);
            }
            pause.sleep(timing.heartbeatMillis());
        }
        return new AdminReply.Fenced();
    }

    private boolean isHeard(NodeId node, long withinMillis) {
        return report.get().peers().stream()
                .anyMatch(peer -> peer.node().equals(node)
                        && peer.heardMillisAgo() >= 0
                        && peer.heardMillisAgo() <= withinMillis);
    }

    private static AdminReply uncertain(NodeId node, Message why) {
        return new AdminReply.Failed(Failure.UNKNOWN, Message.of("{} is not confirmed off: {}", node, why));
    }
}

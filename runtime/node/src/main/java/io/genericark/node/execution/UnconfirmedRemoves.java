package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/**
 * The resources that have left this node although their last probe could not tell whether they had stopped. Each is a warning in the status
 * until its check fails, so the check is repeated while the resource is elsewhere. Thread-safe; never blocks.
 */
final class UnconfirmedRemoves {
    static final Duration CHECK_EVERY = Duration.ofSeconds(15);

    private record Doubt(ActionOrder probe, String reason, Tracking tracking, long checkedNanos) {}

    private final Map<Tag, Doubt> doubts = new ConcurrentSkipListMap<>();
    private final Function<ActionOrder, CompletableFuture<FromHost.Finished>> check;

    /** @param check starts a quickCheck of the order's resource that changes nothing */
    UnconfirmedRemoves(Function<ActionOrder, CompletableFuture<FromHost.Finished>> check) {
        this.check = check;
    }

    /** The last action of a stop decides, so a probe before the remove leaves nothing. */
    void finished(ActionOrder order, FromHost.Finished answer, long now) {
        var tracking = KitActions.tracking(answer);
        if (order.action() == Action.PROBE && isUnexpected(answer.outcome(), tracking.whenStopped())) {
            doubts.put(order.tag(), new Doubt(order, answer.reason(), tracking, now));
        } else if (order.action() != Action.PREPARE_MOVE) {
            doubts.remove(order.tag());
        }
    }

    private static boolean isUnexpected(Outcome outcome, Tracking.Answer whenStopped) {
        return (outcome == Outcome.UNKNOWN && whenStopped != Tracking.Answer.UNKNOWN)
                || (outcome == Outcome.UNANSWERED && whenStopped != Tracking.Answer.UNANSWERED);
    }

    /** Also starts the checks that are due. */
    List<Diagnostic> problems(ClusterState state, NodeId self, long now) {
        doubts.values().removeIf(doubt -> {
            var resource = state.resources().get(doubt.probe().tag());
            return resource == null
                    || !doubt.tracking().mayProbe(resource.policy().checkAfterRemove());
        });
        var gone = doubts.values().stream()
                .filter(doubt ->
                        !self.equals(state.placementOf(doubt.probe().tag()).owner()))
                .toList();
        gone.stream()
                .filter(doubt -> now - doubt.checkedNanos() >= CHECK_EVERY.toNanos())
                .forEach(doubt -> checkAgain(doubt, now));
        return gone.stream().map(doubt -> diagnostic(doubt, self)).toList();
    }

    private void checkAgain(Doubt doubt, long now) {
        var tag = doubt.probe().tag();
        var checked = new Doubt(doubt.probe(), doubt.reason(), doubt.tracking(), now);
        if (doubts.replace(tag, doubt, checked)) {
            var _ = check.apply(doubt.probe()).thenAccept(answer -> {
                if (answer.outcome() == Outcome.FAILED) {
                    doubts.remove(tag, checked);
                }
            });
        }
    }

    private static Diagnostic diagnostic(Doubt doubt, NodeId self) {
        var tag = doubt.probe().tag();
        return KitDiagnostics.cut(Diagnostic.warning(
                "the remove of " + tag + " is not confirmed",
                tag + " may still run on " + self + ": quickCheck cannot confirm that it has stopped (" + doubt.reason()
                        + ")",
                "stop it if it runs; if the check cannot tell: ark resource set " + tag
                        + " --policy check-after-remove=off"));
    }
}

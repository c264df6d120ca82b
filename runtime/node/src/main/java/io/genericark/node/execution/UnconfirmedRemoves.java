package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.stop.StopContracts;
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

    private record Entry(ActionOrder probe, String reason, Tracking tracking, long checkedNanos) {}

    private final Map<Tag, Entry> entries = new ConcurrentSkipListMap<>();
    private final Function<ActionOrder, CompletableFuture<FromHost.Finished>> check;

    /** @param check starts a quickCheck of the order's resource that changes nothing */
    UnconfirmedRemoves(Function<ActionOrder, CompletableFuture<FromHost.Finished>> check) {
        this.check = check;
    }

    /** Records the result of an action. The last action of a stop decides, so a probe before the remove leaves nothing. */
    void finished(ActionOrder order, FromHost.Finished answer, long now) {
        var tracking = KitActions.tracking(answer);
        if (order.action() == Action.PROBE && isInconclusive(answer.outcome(), tracking)) {
            entries.put(order.tag(), new Entry(order, answer.reason(), tracking, now));
        } else if (order.action() != Action.PREPARE_MOVE) {
            entries.remove(order.tag());
        }
    }

    private static boolean isInconclusive(Outcome outcome, Tracking tracking) {
        return outcome == Outcome.UNKNOWN || (outcome == Outcome.UNANSWERED && !tracking.isSilentWhenStopped());
    }

    /** Returns a warning for each unconfirmed remove, and starts the checks that are due. */
    List<Diagnostic> problems(ClusterState state, NodeId self, long now) {
        entries.values().removeIf(entry -> {
            var resource = state.resources().get(entry.probe().tag());
            return resource == null
                    || !StopContracts.of(resource, entry.tracking()).isCheckTrusted();
        });
        var moved = entries.values().stream()
                .filter(entry ->
                        !self.equals(state.placementOf(entry.probe().tag()).owner()))
                .toList();
        moved.stream()
                .filter(entry -> now - entry.checkedNanos() >= CHECK_EVERY.toNanos())
                .forEach(entry -> checkAgain(entry, now));
        return moved.stream().map(entry -> diagnostic(entry, self)).toList();
    }

    private void checkAgain(Entry entry, long now) {
        var tag = entry.probe().tag();
        var checked = new Entry(entry.probe(), entry.reason(), entry.tracking(), now);
        if (entries.replace(tag, entry, checked)) {
            var _ = check.apply(entry.probe()).thenAccept(answer -> {
                if (answer.outcome() == Outcome.FAILED) {
                    entries.remove(tag, checked);
                }
            });
        }
    }

    private static Diagnostic diagnostic(Entry entry, NodeId self) {
        var tag = entry.probe().tag();
        return KitDiagnostics.cut(Diagnostic.warning(
                Message.of(MessageId.REMOVE_NOT_CONFIRMED, tag),
                Message.of(
                        "{} may still run on {}: quickCheck cannot confirm that it has stopped ({})",
                        tag,
                        self,
                        Message.unstructured(entry.reason())),
                Message.of(
                        "stop it if it runs; if the check cannot tell: ark resource set {} --policy check-after-remove=off",
                        tag)));
    }
}

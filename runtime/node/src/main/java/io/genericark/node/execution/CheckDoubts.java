package io.genericark.node.execution;

import io.genericark.api.Ability;
import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.rules.KitCompatibility;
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
 * What the last restore or remove of each resource on this node has left in doubt, for the status. That a service may still run is a
 * warning; that its check may not notice a dead service is a note. A doubt ends when the check fails, so it is repeated while the resource
 * runs elsewhere. Thread-safe; never blocks.
 */
final class CheckDoubts {
    static final Duration CHECK_EVERY = Duration.ofSeconds(15);

    private record Doubt(ActionOrder order, List<Preflight.Finding> findings, long checkedNanos) {}

    private final Map<Tag, Doubt> doubts = new ConcurrentSkipListMap<>();
    private final Function<ActionOrder, CompletableFuture<FromHost.Finished>> check;

    /** @param check starts a quickCheck of the order's resource that changes nothing */
    CheckDoubts(Function<ActionOrder, CompletableFuture<FromHost.Finished>> check) {
        this.check = check;
    }

    void finished(ActionOrder order, FromHost.Finished answer, long now) {
        boolean isNew = (order.action() == Action.RESTORE || order.action() == Action.REMOVE)
                && answer.outcome() != Outcome.NOT_LOADED;
        if (isNew && !answer.findings().isEmpty()) {
            doubts.put(order.tag(), new Doubt(order, answer.findings(), now));
        } else if (isNew || answer.outcome() == Outcome.FAILED) {
            doubts.remove(order.tag());
        }
    }

    /** Also starts the checks that are due. */
    List<Diagnostic> problems(ClusterState state, NodeId self, FromHost.Ready kits, long now) {
        doubts.values()
                .removeIf(doubt -> !state.resources().containsKey(doubt.order().tag())
                        || isExempt(doubt.order().kit(), kits));
        doubts.forEach((tag, doubt) -> {
            if (!self.equals(state.placementOf(tag).owner()) && now - doubt.checkedNanos() >= CHECK_EVERY.toNanos()) {
                checkAgain(doubt, now);
            }
        });
        return doubts.values().stream()
                .flatMap(doubt -> doubt.findings().stream()
                        .map(finding -> diagnostic(doubt.order().tag(), finding)))
                .toList();
    }

    private void checkAgain(Doubt doubt, long now) {
        var tag = doubt.order().tag();
        var checked = new Doubt(doubt.order(), doubt.findings(), now);
        if (doubts.replace(tag, doubt, checked)) {
            var _ = check.apply(doubt.order()).thenAccept(answer -> {
                if (answer.outcome() == Outcome.FAILED) {
                    doubts.remove(tag, checked);
                }
            });
        }
    }

    /** The author has followed the advice since. */
    private static boolean isExempt(String kit, FromHost.Ready kits) {
        return kits.kits().stream()
                .anyMatch(known -> known.descriptor().name().equals(KitCompatibility.bare(kit))
                        && known.abilities().contains(Ability.NO_CHECK_AFTER_REMOVE));
    }

    private static Diagnostic diagnostic(Tag tag, Preflight.Finding doubt) {
        var why = doubt.what() + ": " + doubt.why();
        return KitDiagnostics.cut(
                doubt.severity() == Preflight.Severity.WARNING
                        ? Diagnostic.warning("the remove of " + tag + " is not confirmed", why, doubt.next())
                        : Diagnostic.note("the check of " + tag + " is not proven", why, doubt.next()));
    }
}

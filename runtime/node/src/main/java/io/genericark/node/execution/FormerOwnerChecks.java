package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.stop.StopContracts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Looks for a service on this node after it has left because its check failed. That failure may have been the gap in a restart by hand, whose
 * copy then runs next to that of the new owner. Only a trusted check is asked.
 *
 * <p>A check that asks an address of the service also passes because of the new owner. So a pass is an error only if nothing can lead the
 * check to that node, or if the check has failed here while that node served. Any other pass is a note. Thread-safe; never blocks.
 */
final class FormerOwnerChecks {
    static final Duration CHECK_EVERY = Duration.ofSeconds(10);

    /** A copy that appears later has nothing to do with the failure. */
    static final Duration WATCH_FOR = Duration.ofMinutes(10);

    /** Where the nodes run. On one machine they share their ports, as in the demo. */
    enum Machines {
        ONE,
        SEVERAL
    }

    /** One resource that has left. */
    private static final class Watch {
        private final ActionOrder remove;
        private final Tracking tracking;
        private final long sinceNanos;
        private long checkedNanos;
        private CompletableFuture<?> answer = CompletableFuture.completedFuture(true);
        private boolean wasServedElsewhere;
        private volatile boolean passes;
        private volatile boolean hasIgnoredTheOwner;

        Watch(ActionOrder remove, Tracking tracking, long now) {
            this.remove = remove;
            this.tracking = tracking;
            sinceNanos = now;
            checkedNanos = now;
        }
    }

    private final Set<Tag> failed = new HashSet<>();
    private final Map<Tag, Watch> watches = new TreeMap<>();
    private final Function<ActionOrder, CompletableFuture<FromHost.Finished>> check;
    private final Machines machines;

    /** @param check starts a quickCheck of the order's resource that changes nothing */
    FormerOwnerChecks(Function<ActionOrder, CompletableFuture<FromHost.Finished>> check, Machines machines) {
        this.check = check;
        this.machines = machines;
    }

    synchronized void finished(ActionOrder order, FromHost.Finished answer, long now) {
        var tag = order.tag();
        switch (order.action()) {
            case RESTORE -> {
                var watch = watches.remove(tag);
                if (watch != null && watch.remove.epoch() == order.epoch()) {
                    failed.add(tag); // a restart in place, which has yet to help
                } else {
                    failed.remove(tag);
                }
            }
            case QUICK_CHECK -> {
                if (answer.outcome() == Outcome.FAILED) {
                    failed.add(tag);
                } else if (answer.outcome().isInService()) {
                    failed.remove(tag);
                }
            }
            case REMOVE -> {
                var tracking = KitActions.tracking(answer);
                if (failed.remove(tag) && (tracking.type() == Tracking.Type.DAEMON || tracking.isReleasedByRemove())) {
                    watches.put(tag, new Watch(order, tracking, now));
                }
            }
            case RECOVER, PROBE, DEEP_CHECK, PREPARE_MOVE -> {}
        }
    }

    /** Returns a problem for each copy that was found, and starts the checks that are due. */
    List<Diagnostic> problems(ClusterState state, NodeId self, long now) {
        var problems = new ArrayList<Diagnostic>();
        for (var watch : watched(state, now)) {
            var tag = watch.remove.tag();
            if (self.equals(state.placementOf(tag).owner())) {
                continue;
            }
            checkIfDue(watch, isServedElsewhere(state, tag), now);
            if (watch.passes && !hasFoundACopy(state, watch)) {
                problems.add(Diagnostic.note(
                        Message.of(MessageId.PASSES_ON_FORMER_OWNER, tag, self),
                        Message.of("it may see the new owner, or a copy that was started by hand"),
                        Message.of("if you have started it on {}, stop it there", self)));
            } else if (watch.passes) {
                problems.add(Diagnostic.error(
                        Message.of(MessageId.RUNS_ON_FORMER_OWNER, tag, self),
                        Message.of("its quickCheck passes there again, so it may have been started by hand"),
                        Message.of(
                                "stop it on {}; if the check sees the new owner: ark resource set {} --policy check-after-remove=off",
                                self,
                                tag)));
            }
        }
        return problems;
    }

    private synchronized List<Watch> watched(ClusterState state, long now) {
        watches.values().removeIf(watch -> {
            var resource = state.resources().get(watch.remove.tag());
            return resource == null
                    || !StopContracts.of(resource, watch.tracking).isCheckTrusted()
                    || (!(watch.passes && hasFoundACopy(state, watch)) && now - watch.sinceNanos > WATCH_FOR.toNanos());
        });
        return List.copyOf(watches.values());
    }

    /** Any other resource of the service may be its address. An external one, such as a DNS record, may lead to the new owner only later. */
    private boolean hasFoundACopy(ClusterState state, Watch watch) {
        var members = Hierarchies.of(state, watch.remove.tag()).members();
        return (members.size() == 1 && machines == Machines.SEVERAL)
                || (watch.hasIgnoredTheOwner
                        && members.stream()
                                .noneMatch(tag -> state.trackingOf(tag).type() == Tracking.Type.EXTERNAL));
    }

    private static boolean isServedElsewhere(ClusterState state, Tag tag) {
        var placement = state.placementOf(tag);
        var owner = placement.owner();
        return owner != null
                && placement.phase() == Phase.PLACED
                && Hierarchies.of(state, tag).members().stream()
                        .allMatch(
                                member -> state.statusOf(member, owner).state().inService());
    }

    /**
     * Asks as soon as the new owner serves, so that few copies can appear before the answer. Only that answer clears the check: a later one
     * may fail together with the new owner. Holds no lock that the kit-host's answers need.
     */
    private void checkIfDue(Watch watch, boolean isServedElsewhere, long now) {
        synchronized (watch) {
            var isFirst = isServedElsewhere && !watch.wasServedElsewhere;
            if (watch.answer.isDone() && (isFirst || now - watch.checkedNanos >= CHECK_EVERY.toNanos())) {
                watch.checkedNanos = now;
                watch.wasServedElsewhere |= isFirst;
                watch.answer = check.apply(watch.remove).thenAccept(answer -> {
                    if (answer.outcome() == Outcome.FAILED) {
                        watch.passes = false;
                        watch.hasIgnoredTheOwner = watch.hasIgnoredTheOwner || isFirst;
                    } else if (answer.outcome().isInService()) {
                        watch.passes = true;
                    }
                });
            }
        }
    }
}

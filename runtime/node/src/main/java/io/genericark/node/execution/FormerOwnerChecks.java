package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Resource;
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
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Looks for a service on this node after it has left, in two cases. A failed check may have been the gap in a restart by hand. And a forced
 * stop that relies on killing processes misses a copy that was started by hand, or a container next to them. Only a trusted check is asked.
 *
 * <p>A check that asks an address of the service also passes because of the new owner. So a pass is an error only if nothing can lead the
 * check to that node, or if the check has failed here while that node served. Any other pass is a note. Thread-safe; blocks only to write its
 * file, which is in the run directory.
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

    private enum Cause {
        FAILED_CHECK,
        FORCED_STOP
    }

    /** One resource that has left. */
    private static final class Watch {
        private final Tag tag;
        private final Tracking tracking;
        private final Cause cause;

        /** That of its remove; 0 without one. */
        private final long epoch;

        private final long sinceNanos;
        private long checkedNanos;
        private CompletableFuture<?> answer = CompletableFuture.completedFuture(true);
        private boolean wasServedElsewhere;
        private volatile boolean passes;
        private volatile boolean hasIgnoredTheOwner;

        Watch(Tag tag, Tracking tracking, Cause cause, long epoch, long now) {
            this.epoch = epoch;
            this.tag = tag;
            this.cause = cause;
            this.tracking = tracking;
            sinceNanos = now;
            checkedNanos = now;
        }
    }

    private final Set<Tag> failed = new HashSet<>();
    private final Map<Tag, Watch> watches = new TreeMap<>();
    private final UnremovedResources unremoved;
    private final Function<Resource, CompletableFuture<FromHost.Finished>> check;
    private final Machines machines;

    /** @param check starts a quickCheck that changes nothing */
    FormerOwnerChecks(
            UnremovedResources unremoved,
            Function<Resource, CompletableFuture<FromHost.Finished>> check,
            Machines machines) {
        this.unremoved = unremoved;
        this.check = check;
        this.machines = machines;
    }

    synchronized void finished(ActionOrder order, FromHost.Finished answer, long now) {
        var tag = order.tag();
        switch (order.action()) {
            case RESTORE -> {
                var watch = watches.get(tag);
                runsHere(tag);
                if (watch != null && watch.epoch == order.epoch()) {
                    failed.add(tag); // a restart in place, which has yet to help
                }
            }
            case QUICK_CHECK -> {
                if (answer.outcome() == Outcome.FAILED) {
                    failed.add(tag);
                } else if (answer.outcome().isInService()) {
                    runsHere(tag);
                }
            }
            case REMOVE -> {
                var tracking = KitActions.tracking(answer);
                if (failed.remove(tag) && (tracking.type() == Tracking.Type.DAEMON || tracking.isReleasedByRemove())) {
                    watches.put(tag, new Watch(tag, tracking, Cause.FAILED_CHECK, order.epoch(), now));
                } else if (!watches.containsKey(tag)) {
                    unremoved.remove(tag);
                }
            }
            case RECOVER, PROBE, DEEP_CHECK, PREPARE_MOVE -> {}
        }
    }

    private void runsHere(Tag tag) {
        failed.remove(tag);
        watches.remove(tag);
        unremoved.add(tag);
    }

    /** Returns a problem for each copy that was found, and starts the checks that are due. */
    List<Diagnostic> problems(ClusterState state, NodeId self, long now) {
        var problems = new ArrayList<Diagnostic>();
        for (var watch : watched(state, self, now)) {
            var tag = watch.tag;
            if (self.equals(state.placementOf(tag).owner())) {
                continue;
            }
            checkIfDue(watch, state, now);
            if (watch.passes && !hasFoundACopy(state, watch)) {
                if (watch.cause == Cause.FORCED_STOP && machines == Machines.ONE) {
                    continue; // it would follow every failover of the demo
                }
                problems.add(Diagnostic.note(
                        Message.of(MessageId.PASSES_ON_FORMER_OWNER, tag, self),
                        Message.of("it may see the new owner, or a copy that was started by hand"),
                        Message.of("if you have started it on {}, stop it there", self)));
            } else if (watch.passes) {
                problems.add(Diagnostic.error(
                        Message.of(MessageId.RUNS_ON_FORMER_OWNER, tag, self),
                        watch.cause == Cause.FORCED_STOP
                                ? Message.of("its quickCheck passes there, so the forced stop may have missed it")
                                : Message.of("its quickCheck passes there again, so it may have been started by hand"),
                        Message.of(
                                "stop it on {}; if the check sees the new owner: ark resource set {} --policy check-after-remove=off",
                                self,
                                tag)));
            }
        }
        return problems;
    }

    private synchronized List<Watch> watched(ClusterState state, NodeId self, long now) {
        for (var tag : unremoved.tags()) {
            var tracking = state.trackingOf(tag);
            if (state.resources().containsKey(tag)
                    && !self.equals(state.placementOf(tag).owner())
                    && (tracking.type() == Tracking.Type.DAEMON || tracking.runsByProcesses())) {
                watches.putIfAbsent(tag, new Watch(tag, tracking, Cause.FORCED_STOP, 0, now));
            }
        }
        for (var watch : List.copyOf(watches.values())) {
            var resource = state.resources().get(watch.tag);
            if (resource == null
                    || !StopContracts.of(resource, watch.tracking).isCheckTrusted()
                    || (!(watch.passes && hasFoundACopy(state, watch))
                            && now - watch.sinceNanos > WATCH_FOR.toNanos())) {
                watches.remove(watch.tag);
                unremoved.remove(watch.tag);
            }
        }
        return List.copyOf(watches.values());
    }

    /** Any other resource of the service may be its address. An external one, such as a DNS record, may lead to the new owner only later. */
    private boolean hasFoundACopy(ClusterState state, Watch watch) {
        var members = Hierarchies.of(state, watch.tag).members();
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
    private void checkIfDue(Watch watch, ClusterState state, long now) {
        var resource = Objects.requireNonNull(state.resources().get(watch.tag));
        var isServedElsewhere = isServedElsewhere(state, watch.tag);
        synchronized (watch) {
            var isFirst = isServedElsewhere && !watch.wasServedElsewhere;
            if (watch.answer.isDone() && (isFirst || now - watch.checkedNanos >= CHECK_EVERY.toNanos())) {
                watch.checkedNanos = now;
                watch.wasServedElsewhere |= isFirst;
                watch.answer = check.apply(resource).thenAccept(answer -> {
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

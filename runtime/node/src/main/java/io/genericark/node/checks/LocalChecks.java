package io.genericark.node.checks;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.stop.StopContracts;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the checks that tell nodes apart: they fail on this node while their resource is in service on another. {@code StrayRule} needs that
 * evidence, so only the check of a resource that its guard cannot stop is asked. It must be declared: any other may start the service.
 *
 * <p>A check that asks a shared record fails here, too, if the owner has just died or a cache has the old record. So it has to fail twice, with
 * enough time in between to declare the owner lost. It is then asked with growing pauses, and one healthy answer rules it out until its kit or
 * its parameters change. {@link #tick} is for one thread, and blocks as long as the kits do. The other methods are thread-safe.
 */
final class LocalChecks {
    static final Duration TICK = Duration.ofSeconds(2);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    /** A takeover does not cancel a check, and would wait for it. */
    private static final long LONGEST_CHECK_MILLIS = 5_000;

    /** What an answer is true of. */
    private record Version(String kitHash, Map<String, String> parameters) {}

    /** The answers of one version of a check. */
    private static final class Answers {
        private final Version version;
        private volatile boolean isLocal;
        private boolean hasPassed;

        /** Whether it has passed after it had failed in the same placement. */
        private volatile boolean hasTurnedHealthy;

        /** Of the placement in which it was last asked. */
        private long epoch;

        private boolean hasFailedInEpoch;
        private long pauseNanos;
        private long dueNanos;

        Answers(Version version) {
            this.version = version;
        }
    }

    private final NodeId self;
    private final CheckPort outside;
    private final Predicate<Tag> mayRunHere;
    private final LongSupplier nanoTime;
    private final Map<Tag, Answers> answers = new ConcurrentHashMap<>();

    /** @param mayRunHere whether this node has started a resource and has not seen it stop, so that a healthy answer shows nothing */
    LocalChecks(NodeId self, CheckPort outside, Predicate<Tag> mayRunHere, LongSupplier nanoTime) {
        this.self = self;
        this.outside = outside;
        this.mayRunHere = mayRunHere;
        this.nanoTime = nanoTime;
    }

    /** Asks what is due. */
    void tick() throws InterruptedException {
        var resources = outside.state().resources();
        answers.keySet().retainAll(resources.keySet());
        for (var resource : resources.values()) {
            var state = outside.state();
            var isAsked = isAsked(state, resource);
            if (mayRunHere.test(resource.tag())) { // this node has taken over any copy, and will stop it
                Optional.ofNullable(answers.get(resource.tag())).ifPresent(known -> known.hasTurnedHealthy = false);
            }
            if (!isAsked && !isLocal(state, resource.tag())) {
                continue;
            }
            var rule = ProbeRule.of(state, resource, outside.kits());
            if (rule.kit().isPresent()) {
                var version = new Version(rule.kit().get().hash(), resource.parametersOn(self));
                var known = recordFor(state, resource.tag(), version);
                if (isAsked && !known.hasPassed) {
                    askIfDue(state, resource, known);
                }
            }
        }
    }

    private Answers recordFor(ClusterState state, Tag tag, Version version) {
        var known = answers.get(tag);
        if (known != null && known.version.equals(version)) {
            return known;
        }
        var fresh = new Answers(version);
        fresh.isLocal = known == null && isLocal(state, tag);
        answers.put(tag, fresh);
        return fresh;
    }

    private boolean isAsked(ClusterState state, Resource resource) {
        var tag = resource.tag();
        if (!state.has(Feature.STRAY_RESOURCES) || !isWorthAsking(state, resource)) {
            return false;
        }
        var node = state.nodes().get(self);
        var owner = state.placementOf(tag).owner();
        return node != null
                && node.presence().mayAct()
                && !node.hasMaintenance()
                && resource.wanted()
                && resource.monitoring() == Monitoring.ON
                && resource.priorities().containsKey(self)
                && owner != null
                && !owner.equals(self)
                && state.placementOf(tag).phase() == Phase.PLACED
                && state.statusOf(tag, owner).state().inService()
                && !mayRunHere.test(tag);
    }

    private static boolean isWorthAsking(ClusterState state, Resource resource) {
        var contract = StopContracts.of(resource, state.trackingOf(resource.tag()));
        return contract.mayOutlastNode()
                && contract.isCheckDeclared()
                && contract.proof() == StopContract.Proof.LOCAL
                && !contract.isSilentWhenStopped();
    }

    private void askIfDue(ClusterState state, Resource resource, Answers known) throws InterruptedException {
        var epoch = state.placementOf(resource.tag()).epoch();
        if (epoch != known.epoch) {
            known.epoch = epoch;
            known.hasFailedInEpoch = false;
            known.pauseNanos = state.timing().promiseNanos();
        } else if (nanoTime.getAsLong() - known.dueNanos < 0) {
            return;
        }
        var millis = Math.min(resource.policy().checkTimeoutMillis(), LONGEST_CHECK_MILLIS);
        var outcome = KitAnswers.await(
                        outside.inspect(KitAction.QUICK_CHECK, resource, known.version.parameters(), millis), millis)
                .outcome();
        known.pauseNanos = Math.min(2 * known.pauseNanos, LONGEST_PAUSE.toNanos());
        known.dueNanos = nanoTime.getAsLong() + known.pauseNanos;
        var after = outside.state();
        if (!isAsked(after, resource) || after.placementOf(resource.tag()).epoch() != epoch) {
            return; // the check has overlapped a move
        }
        if (outcome == Outcome.FAILED) {
            known.isLocal = known.isLocal || known.hasFailedInEpoch;
            known.hasFailedInEpoch = true;
        } else if (outcome == Outcome.HEALTHY || outcome == Outcome.DRIFTED) {
            known.isLocal = false;
            known.hasPassed = true;
            known.hasTurnedHealthy = known.hasFailedInEpoch;
        }
    }

    /** A check that has turned healthy is not asked again, because it may start the service each time. So its warning stays. */
    List<Diagnostic> problems() {
        var state = outside.state();
        return new TreeMap<>(answers)
                .entrySet().stream()
                        .filter(entry -> entry.getValue().hasTurnedHealthy)
                        .flatMap(entry -> Stream.ofNullable(state.resources().get(entry.getKey())))
                        .filter(resource -> isAsked(state, resource))
                        .map(resource -> Diagnostic.warning(
                                Message.of(MessageId.CHECK_PASSES_ON_STANDBY, resource.tag()),
                                Message.of("the check may have started a second copy on {}", self),
                                Message.of(
                                        "stop it on {} if it runs there, and make the check change nothing; or: ark resource set {} --policy check-after-remove=off",
                                        self,
                                        resource.tag())))
                        .toList();
    }

    /** The resources whose check tells nodes apart. */
    SortedSet<Tag> tags() {
        var state = outside.state();
        var tags = new TreeSet<>(state.resources().keySet());
        tags.removeIf(tag -> !isLocal(state, tag));
        return tags;
    }

    /** After a restart of this node, the cluster still has what it had found. */
    private boolean isLocal(ClusterState state, Tag tag) {
        var known = answers.get(tag);
        var node = state.nodes().get(self);
        return known != null
                ? known.isLocal
                : node != null && node.localChecks().contains(tag);
    }
}

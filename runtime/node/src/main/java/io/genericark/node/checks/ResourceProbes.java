package io.genericark.node.checks;

import io.genericark.admin.Sighting;
import io.genericark.admin.Sighting.Verdict;
import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Gatherers;

/**
 * Asks the kits whether resources run on this node, before they are started on another one or move to this one. Changes nothing.
 * Thread-safe; blocks as long as the kits do.
 */
public final class ResourceProbes {
    private static final int AT_ONCE = 8;

    /** For a check that has nothing but silence to say about a stopped service. A running one answers at once. */
    private static final long SILENCE_MILLIS = 2_000;

    private final NodeId self;
    private final CheckPort outside;
    private final LongSupplier nanoTime;

    ResourceProbes(NodeId self, CheckPort outside, LongSupplier nanoTime) {
        this.self = self;
        this.outside = outside;
        this.nanoTime = nanoTime;
    }

    /** One sighting for each tag. What has no answer by the end of the time is unknown. */
    public List<Sighting> probe(Collection<Tag> tags, Duration longest) {
        var end = nanoTime.getAsLong() + longest.toNanos();
        return tags.stream()
                .gather(Gatherers.mapConcurrent(AT_ONCE, tag -> probe(tag, end)))
                .toList();
    }

    private Sighting probe(Tag tag, long end) {
        var state = outside.state();
        var resource = state.resources().get(tag);
        if (resource == null) {
            return unknown(tag, Message.of("there is no resource {}; see: ark resource list", tag));
        } else if (state.replicationOf(tag).isOn()
                || state.statusOf(tag, self).state().inService()) {
            return Sighting.of(tag, Verdict.NOT_ASKED); // a replica belongs here, and an election finds the primary
        }
        try {
            return probe(resource, end);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return unknown(tag, Message.of("the node is stopping"));
        }
    }

    private Sighting probe(Resource resource, long end) throws InterruptedException {
        if (rule(resource).mayHaveStandbyCheck()) {
            var answer = ask(KitAction.STANDBY_CHECK, resource, end, Long.MAX_VALUE);
            if (answer.outcome() != Outcome.UNSUPPORTED) {
                return byStandbyCheck(resource, answer, end);
            }
        }
        // while the resource is in service, a check that asks its address or its DNS record passes on every node
        var owner = outside.state().placementOf(resource.tag()).owner();
        return rule(resource).trustsQuickCheck() && (owner == null || !resource.wanted())
                ? byQuickCheck(resource, end)
                : Sighting.of(resource.tag(), Verdict.NOT_ASKED);
    }

    private Sighting byStandbyCheck(Resource resource, FromHost.Finished answer, long end) throws InterruptedException {
        var tag = resource.tag();
        var error = KitDiagnostics.problems(answer.findings())
                .filter(found -> found.severity() == Severity.ERROR)
                .map(KitDiagnostics::cut)
                .findFirst();
        if (error.isEmpty()) {
            return isConclusive(answer) ? Sighting.of(tag, Verdict.STOPPED) : unknown(tag, answer);
        }
        if (isOnlyAReplica(resource, end)) {
            return Sighting.of(tag, Verdict.STOPPED);
        }
        return new Sighting(
                tag,
                rule(resource).trustsStandbyCheck() ? Verdict.RUNNING : Verdict.HEALTHY,
                detail(error.get()),
                error.get().advice());
    }

    /** Whether an error of the standby check is about a replica that is down or damaged, and not about a second primary. */
    boolean isOnlyAReplica(Resource resource, long endNanos) throws InterruptedException {
        var rule = rule(resource);
        return rule.checksReplica()
                && rule.trustsQuickCheck()
                && byQuickCheck(resource, endNanos).verdict() == Verdict.STOPPED;
    }

    /** Whether a standby check has looked at everything. */
    static boolean isConclusive(FromHost.Finished answer) {
        return answer.outcome() == Outcome.OK
                && answer.findings().stream().noneMatch(found -> found.severity() == Preflight.Severity.UNKNOWN);
    }

    /** What a standby check has found, as part of a sentence. */
    static Message detail(Diagnostic found) {
        return found.reason().isEmpty() ? found.title() : Message.of("{}, {}", found.title(), found.reason());
    }

    private Sighting byQuickCheck(Resource resource, long end) throws InterruptedException {
        var tag = resource.tag();
        var isSilent = rule(resource).isSilentWhenStopped();
        var answer = ask(KitAction.QUICK_CHECK, resource, end, isSilent ? SILENCE_MILLIS : Long.MAX_VALUE);
        return switch (answer.outcome()) {
            case HEALTHY, DRIFTED ->
                new Sighting(tag, Verdict.HEALTHY, Message.of("its quickCheck passes there"), Message.EMPTY);
            case FAILED -> Sighting.of(tag, Verdict.STOPPED);
            case UNANSWERED -> isSilent ? Sighting.of(tag, Verdict.STOPPED) : unknown(tag, answer);
            case UNSUPPORTED -> Sighting.of(tag, Verdict.NOT_ASKED);
            default -> unknown(tag, answer);
        };
    }

    private FromHost.Finished ask(KitAction action, Resource resource, long end, long mostMillis)
            throws InterruptedException {
        var left = Duration.ofNanos(end - nanoTime.getAsLong()).toMillis();
        var millis = Math.min(Math.min(left, mostMillis), resource.policy().checkTimeoutMillis());
        return millis <= 0
                ? KitAnswers.unknown("the kit did not answer in time")
                : KitAnswers.await(
                        KitAnswers.askingAgain(
                                action, () -> outside.inspect(action, resource, resource.parametersOn(self), millis)),
                        millis);
    }

    private ProbeRule rule(Resource resource) {
        return ProbeRule.of(outside.state(), resource, outside.kits());
    }

    private static Sighting unknown(Tag tag, FromHost.Finished answer) {
        var why = answer.findings().stream()
                .filter(found -> found.severity() == Preflight.Severity.UNKNOWN)
                .map(Preflight.Finding::what)
                .findFirst();
        return unknown(tag, KitDiagnostics.reason(why.orElse(answer.reason())));
    }

    private static Sighting unknown(Tag tag, Message why) {
        return new Sighting(tag, Verdict.UNKNOWN, why, Message.EMPTY);
    }
}

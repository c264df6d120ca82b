package io.genericark.node.execution;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.health.TrackingProblems;
import io.genericark.core.node.resources.StrayRule;
import io.genericark.core.node.resources.StrayRule.Contact;
import io.genericark.core.node.resources.StrayRule.Verdict;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.StopContract.Proof;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.stop.StopContracts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.StartedResources.Started;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for what this node had started before it was restarted or lost its lease, and what its guard could not stop. {@link StrayRule} says
 * whether such a copy is removed. It is a problem until its check fails. For one thread; never blocks.
 */
final class StrayCopies {
    private static final Logger LOG = LoggerFactory.getLogger(StrayCopies.class);

    static final Duration TICK = Duration.ofSeconds(1);
    static final Duration CHECK_EVERY = Duration.ofSeconds(5);

    /** A node that gets a lease within this time may still own the resource, which then need not be interrupted. */
    static final Duration WAIT_FOR_LEASE = Duration.ofSeconds(10);

    static final int MOST_REMOVES = 3;

    /** Hundreds of checks at once would all time out, count as "may run", and be repeated. */
    static final int MOST_AT_ONCE = 16;

    /** Runs actions outside of the core. */
    interface Kits {
        /** Fails if no kit-host is ready, or if the core has taken the resource up again. */
        CompletableFuture<FromHost.Finished> run(Started resource, Action action, long timeoutMillis);
    }

    /** The search for one resource. */
    private static final class Search {
        private final long sinceNanos;
        private long dueNanos;
        private Action action = Action.PROBE;
        private @Nullable CompletableFuture<FromHost.Finished> answer;
        private boolean mayRun;
        private int removes;

        Search(long now) {
            sinceNanos = now;
            dueNanos = now;
        }
    }

    private final NodeId self;
    private final StartedResources started;
    private final Kits kits;
    private final Map<Tag, Search> searches = new HashMap<>();

    StrayCopies(NodeId self, StartedResources started, Kits kits) {
        this.self = self;
        this.started = started;
        this.kits = kits;
    }

    /** Takes each search one step further, and returns the problems. */
    List<Diagnostic> tick(ClusterState state, Contact contact, long now) {
        var problems = new ArrayList<Diagnostic>();
        var all = started.all().stream()
                .sorted(Comparator.comparingLong(each -> dueInNanos(each.tag(), now)))
                .toList();
        searches.keySet()
                .removeIf(tag -> started.isOwned(tag)
                        || all.stream().noneMatch(each -> each.tag().equals(tag)));
        for (var each : all) {
            var resource = state.resources().get(each.tag());
            if (resource == null) {
                if (contact == Contact.LEASE) {
                    started.forget(each.tag());
                }
            } else if (!started.isOwned(each.tag())) {
                search(state, contact, resource, each, now).ifPresent(problems::add);
            } else if (!state.has(Feature.TRACKING)) {
                TrackingProblems.onOwner(resource, self, each.tracking()).forEach(problems::add);
            }
        }
        return problems;
    }

    private Optional<Diagnostic> search(
            ClusterState state, Contact contact, Resource resource, Started copy, long now) {
        var search = searches.computeIfAbsent(copy.tag(), _ -> new Search(now));
        var isEarly = contact == Contact.NONE && now - search.sinceNanos < WAIT_FOR_LEASE.toNanos();
        var verdict = isEarly ? Verdict.WAIT : StrayRule.decide(state, self, contact, resource, copy.tracking());
        var answer = search.answer;
        if (verdict == Verdict.FORGET) {
            started.forget(copy.tag());
            return Optional.empty();
        } else if (answer != null && answer.isDone()) {
            search.answer = null;
            if (!answer.isCompletedExceptionally()) {
                answered(search, resource, copy, verdict, answer.resultNow(), now);
            }
        } else if (answer == null && verdict != Verdict.WAIT && now - search.dueNanos >= 0 && hasRoom()) {
            run(search, resource, copy, Action.PROBE);
        }
        return search.mayRun ? Optional.of(problem(search, copy.tag(), verdict)) : Optional.empty();
    }

    /** A resource that was never checked goes first. */
    private long dueInNanos(Tag tag, long now) {
        var search = searches.get(tag);
        return search == null ? Long.MIN_VALUE : search.dueNanos - now;
    }

    private boolean hasRoom() {
        return searches.values().stream()
                        .filter(search -> search.answer != null && !search.answer.isDone())
                        .count()
                < MOST_AT_ONCE;
    }

    private void answered(
            Search search, Resource resource, Started copy, Verdict verdict, FromHost.Finished answer, long now) {
        if (search.action == Action.REMOVE) {
            LOG.warn("remove of {} on its former owner: {} {}", copy.tag(), answer.outcome(), answer.reason());
            return;
        }
        var seen = KitActions.tracking(answer);
        var isSilentWhenStopped = StopContracts.of(resource, copy.tracking()).isSilentWhenStopped();
        var isHealthy = answer.outcome() == Outcome.HEALTHY || answer.outcome() == Outcome.DRIFTED;
        search.dueNanos = now + CHECK_EVERY.toNanos();
        search.mayRun = answer.outcome() != Outcome.FAILED
                && !(answer.outcome() == Outcome.UNANSWERED && isSilentWhenStopped)
                && !(seen.isKnown()
                        && StopContracts.of(resource, seen).proof() == Proof.NONE); // the kit has been edited
        if (!search.mayRun) {
            started.forget(copy.tag());
        } else if (isHealthy && verdict == Verdict.REMOVE && search.removes < MOST_REMOVES) {
            LOG.warn("{} still runs on this node, which no longer owns it; removing it", copy.tag());
            search.removes++;
            run(search, resource, copy, Action.REMOVE);
        }
    }

    private void run(Search search, Resource resource, Started copy, Action action) {
        search.action = action;
        search.answer = kits.run(copy, action, resource.policy().timeoutMillis(action));
    }

    private Diagnostic problem(Search search, Tag tag, Verdict verdict) {
        var why = Message.of("{} had started it, and its guard could not stop it", self);
        var next = Message.of("stop it on {}, and give its kit a release step", self);
        if (verdict == Verdict.REPORT) {
            why = Message.of("{}; ark does not remove it, because its check may see the new owner", why);
            next = Message.of("if it is a record or a route, give its kit releaseStep = none; otherwise {}", next);
        } else if (search.removes > 0) {
            why = search.removes == 1
                    ? Message.of("{}; ark is removing it", why)
                    : Message.of("{}; its remove has not stopped it", why);
        }
        return Diagnostic.error(Message.of(MessageId.RUNS_ON_FORMER_OWNER, tag, self), why, next);
    }
}

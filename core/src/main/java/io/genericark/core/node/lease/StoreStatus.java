package io.genericark.core.node.lease;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.node.Lease;
import io.genericark.core.node.NodeView;
import io.genericark.core.node.StoreState;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.MembershipState;
import io.genericark.core.state.StoreProblems;
import io.genericark.core.state.StoreVote;
import io.genericark.core.state.VoteOffer;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What views say about the third vote of two nodes, as one node sees it.
 *
 * <p>No lease depends on this. The vote counts only while the store works, and this node has the vote or could get it. Otherwise the status
 * would show a spare vote that the next failure finds missing.
 *
 * @param line the state of the store, or what its absence means; empty when there is nothing to say
 * @param votes 1 when this node can count on the vote of the store, otherwise 0
 * @param problem what keeps this node from serving, or what the next failure would cause, if an operator can prevent it
 */
public record StoreStatus(Message line, int votes, Optional<Diagnostic> problem) {
    private static final StoreStatus NOTHING = new StoreStatus(Message.of(""), 0, Optional.empty());
    private static final long SECOND = 1_000_000_000;

    /** {@code now} is the boot-time clock of the node that the view belongs to. */
    public static StoreStatus of(NodeView view, long now) {
        var status = ignoringSpeed(view, now);
        return SlowStore.problem(view)
                .filter(_ -> status.problem.isEmpty() && view.lease().runs(now))
                .map(slow -> status.tooSlow(view, slow))
                .orElse(status);
    }

    /** The status of a store that is to vote, and does not yet. */
    public static StoreStatus beingAdded(String place) {
        return only(StoreProblems.beingAdded(place));
    }

    /** Adds the problem of a slow store. A vote that this node holds already still counts: a renewal has much more time than the taking. */
    private StoreStatus tooSlow(NodeView view, Diagnostic slow) {
        return new StoreStatus(
                line, view.store().isHeldBy(view.self()) ? votes : 0, Optional.of(StoreProblems.withLease(slow)));
    }

    private static StoreStatus ignoringSpeed(NodeView view, long now) {
        var store = view.cluster().store();
        var chosen = view.cluster().reconfiguration().store();
        if (store == null && chosen != null) {
            return beingAdded(chosen.address());
        }
        if (store == null) {
            return view.cluster().nodes().size() == 2
                    ? only(Message.of("2 nodes without a third vote: no automatic failover"))
                    : NOTHING;
        }
        var seen = view.store().seen();
        var isOwn = view.store().isHeldBy(view.self());
        if (seen != null
                && seen.vote().of() != null
                && !isOwn
                && view.store().contact().problem() == null) {
            // This node does not write while the other one has the vote, so a failed write may be long past.
            var status = heldByOther(view, store, seen, now);
            return status.problem.isPresent() || view.store().isWorking() ? status : failed(view, now);
        }
        if (seen == null || (!view.store().isWorking() && !(isOwn && isRenewed(view, store, now)))) {
            return failed(view, now);
        } else if (seen.vote().of() == null) {
            return new StoreStatus(written(resting(view, now), view, now), 1, Optional.empty());
        }
        return held(view, store, seen.vote(), now);
    }

    private static StoreStatus only(Message line) {
        return new StoreStatus(line, 0, Optional.empty());
    }

    private static Message resting(NodeView view, long now) {
        var contact = view.store().contact();
        var took = contact.tookNanos() / 1_000_000;
        return view.store().isTooSlow()
                ? Message.of("answers slowly: {} ms", view.store().longestNanos() / 1_000_000)
                : Message.of("idle, answered in {} ms, {} ago", took, time(now - contact.answeredNanos()));
    }

    private static Message written(Message line, NodeView view, long now) {
        var succeeded = view.store().writability().succeededNanos();
        return succeeded == Lease.NONE ? line : Message.of("{}; last write {} ago", line, time(now - succeeded));
    }

    private static StoreStatus failed(NodeView view, long now) {
        var contact = view.store().contact();
        var refusal = view.store().writability().problem();
        var problem = contact.problem();
        if (refusal != null && problem == null) {
            var line = written(Message.of("not writable: {}", refusal.statement()), view, now);
            return new StoreStatus(line, 0, Optional.of(consequence(view, refusal, now)));
        }
        if (problem == null) {
            return only(Message.of("has not answered yet"));
        }
        var line = view.lease().runs(now)
                ? Message.of("not reachable for {}: {}", time(now - contact.sinceNanos()), problem.statement())
                : Message.of("neither {} nor the store answers; nothing runs here", others(view));
        return new StoreStatus(line, 0, Optional.of(consequence(view, problem, now)));
    }

    /** What a problem of the store means for this node. It names no times, because each change of a problem is a command in the log. */
    private static Diagnostic consequence(NodeView view, Diagnostic problem, long now) {
        return view.lease().runs(now) ? StoreProblems.withLease(problem) : StoreProblems.withoutLease(problem);
    }

    private static boolean isRenewed(NodeView view, ClusterStore store, long now) {
        var written = view.store().writtenNanos();
        return written != Lease.NONE && now - written < store.timing().leaseNanos();
    }

    private static StoreStatus held(NodeView view, ClusterStore store, StoreVote vote, long now) {
        var written = view.store().writtenNanos();
        var isValid = isRenewed(view, store, now);
        if (!view.lease().runs(now) && !isValid) {
            return only(Message.of("neither {} nor the store answers; nothing runs here", others(view)));
        }
        var line = written == Lease.NONE
                ? Message.of("its vote is {}'s", view.self())
                : Message.of("its vote is {}'s, written {} ago", view.self(), time(now - written));
        return new StoreStatus(
                line,
                isValid ? 1 : 0,
                view.store().isWorking()
                        ? PartedNodes.ofHolder(view, vote).or(() -> alone(view))
                        : failed(view, now).problem());
    }

    /** The warning that the next failure stops the services, while the other node is away. */
    private static Optional<Diagnostic> alone(NodeView view) {
        return view.cluster().nodes().values().stream()
                .filter(n -> !n.id().equals(view.self()) && !n.presence().mayAct())
                .findFirst()
                .map(away -> Diagnostic.warning(
                        Message.of(MessageId.STORE_AND_PEER_NEEDED, view.self()),
                        Message.of("{} does not take part", away.id()),
                        away.presence() == MembershipState.LOST && !away.cause().is(MessageId.LAST_WILL)
                                ? Message.of("start ark on {}, or repair its network", away.id())
                                : Message.of("start ark on {}", away.id())));
    }

    private static StoreStatus heldByOther(NodeView view, ClusterStore store, StoreState.Observation seen, long now) {
        var holder = seen.vote().of();
        var silent = now - seen.atNanos();
        var left = seen.vote().isAt(VoteOffer.Stage.RELEASED)
                ? 0
                : store.timing().promiseNanos(view.cluster().timing()) - silent;
        var offer = seen.vote().offer();
        if (offer != null && seen.vote().isYielded()) {
            return new StoreStatus(
                    Message.of(
                            "its vote is handed over to {}, which may take it in {}", holder, time(Math.max(0, left))),
                    0,
                    Optional.of(PartedNodes.ofYielded(view, seen.vote(), offer.cause())));
        }
        if (view.self().equals(holder)) {
            return only(Message.of(
                    "another process of {} has its vote; without a write from it, this one takes the vote in {}",
                    holder,
                    time(Math.max(0, left))));
        }
        if (view.lease().runs(now)) {
            if (StoreLease.isGivenBack(store, seen.vote())) { // the log knows that up to a minute before the next read
                return new StoreStatus(Message.of("{} has given its vote back", holder), 1, Optional.empty());
            }
            var read = now - view.store().contact().answeredNanos();
            return only(Message.of("its vote is {}'s, read {} ago", holder, time(read)));
        }
        if (silent <= 2 * store.timing().beatNanos()) {
            return new StoreStatus(
                    Message.of("{} has its vote and wrote {} ago; {} goes on", holder, time(silent), holder),
                    0,
                    PartedNodes.ofOther(view, seen.vote(), now));
        }
        return only(Message.of(
                "{} has its vote; without a write from {}, {} may take it in {}",
                holder,
                holder,
                view.self(),
                time(Math.max(0, left))));
    }

    private static String others(NodeView view) {
        return view.cluster().nodes().keySet().stream()
                .filter(id -> !id.equals(view.self()))
                .map(Object::toString)
                .collect(Collectors.joining(", "));
    }

    private static Message time(long nanos) {
        var seconds = (nanos + SECOND / 2) / SECOND;
        if (seconds < 120) {
            return Message.of("{} s", seconds);
        }
        return seconds < 7_200 ? Message.of("{} min", seconds / 60) : Message.of("{} h", seconds / 3_600);
    }
}

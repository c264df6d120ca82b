package io.genericark.core.health;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the operator, before anything fails, which resources ark could not stop or could not see stop. Pure. */
public final class TrackingProblems {
    private TrackingProblems() {}

    /** The resources that are in service although the processes that ark knew have ended. */
    static Stream<Problem> of(ClusterState state) {
        return state.resources().values().stream().flatMap(resource -> escaped(state, resource).stream());
    }

    private static Optional<Problem> escaped(ClusterState state, Resource resource) {
        var tag = resource.tag();
        var owner = state.placementOf(tag).owner();
        return owner == null || !state.statusOf(tag, owner).state().inService()
                ? Optional.empty()
                : escaped(tag, owner, state.trackingOf(tag));
    }

    private static Optional<Problem> escaped(Tag tag, NodeId owner, Tracking tracking) {
        if (!tracking.hasEscaped() || tracking.hasNothingToRelease()) {
            return Optional.empty();
        }
        return Optional.of(
                Problem.warning(
                                Kind.FINDING,
                                "escaped " + tag,
                                tag,
                                Message.of(MessageId.HEALTHY_WITHOUT_PROCESSES, tag, owner),
                                Advice.steps("{}; if this returns, give its kit a release step", Remedies.restart(tag)))
                        .withWhy(
                                Message.of(
                                        "if it was restarted by hand, ark cannot stop it when that node fails, and it would run twice")));
    }

    static Stream<Problem> notes(ClusterState state) {
        return state.resources().values().stream()
                .filter(Resource::wanted)
                .flatMap(resource -> notes(state, resource.tag()));
    }

    /** What the operator has yet to decide or repair about the stop of a resource. */
    public static Stream<Problem> notes(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        if (resource == null) {
            return Stream.empty();
        }
        var tracking = state.trackingOf(tag);
        // until nodes can report that a kit has nothing to release, every route would get the note
        var mayBeARoute = tracking.check() == Tracking.Check.DECLARED_OFF && !state.has(Feature.RELEASE_DECLARATIONS);
        return mayBeARoute ? Stream.empty() : notes(resource, tracking);
    }

    /** What the owner of a resource reports itself while the log cannot hold its observations. */
    public static Stream<Diagnostic> onOwner(Resource resource, NodeId owner, Tracking tracking) {
        return Stream.concat(escaped(resource.tag(), owner, tracking).stream(), notes(resource, tracking))
                .map(Problem::diagnostic);
    }

    private static Stream<Problem> notes(Resource resource, Tracking tracking) {
        var isUntracked =
                tracking.mayOutlastRelease() && !tracking.hasEscaped() && tracking.check() != Tracking.Check.REPLICATED;
        return Stream.concat(
                isUntracked ? Stream.of(untracked(resource)) : Stream.empty(),
                unproven(resource, tracking)
                        .filter(_ -> !tracking.isDecided(resource.policy().checkAfterRemove()))
                        .stream());
    }

    private static Problem untracked(Resource resource) {
        return note(
                "untracked ",
                resource,
                Message.of(MessageId.ONLY_KIT_CAN_STOP, resource.tag()),
                Message.of(
                        "ark has seen no process of it and has no release step for it, so it keeps running when its node fails"),
                Message.of(
                        "add one line to kit {}: releaseStep = remove if it consists of executables, or else ctx.letGo with the stop command."
                                + " If nothing has to end, as for a route: releaseStep = none",
                        resource.kit()));
    }

    private static Optional<Problem> unproven(Resource resource, Tracking tracking) {
        var tag = resource.tag();
        var what = Message.of(MessageId.CHECK_NOT_PROVEN, tag);
        return switch (tracking.whenStopped()) {
            case NOT_ASKED ->
                tracking.mayOutlastRelease()
                                && tracking.mayProbe(resource.policy().checkAfterRemove())
                        ? Optional.of(note(
                                "unproven ",
                                resource,
                                what,
                                Message.of(
                                        "it has not noticed a stop yet, so it cannot keep the service from running twice"),
                                Message.of(
                                        "set checkAfterRemove in kit {}: true if the check fails once the service has stopped, or else false",
                                        resource.kit())))
                        : Optional.empty();
            case HEALTHY ->
                Optional.of(note(
                        "unproven ",
                        resource,
                        what,
                        Message.of(
                                "it said healthy while the service should have been stopped, so it does not confirm a stop"),
                        Message.of(
                                "if the service ran already: ark resource set {} --policy check-after-remove=on."
                                        + " If the check is meant to stay healthy, set it to off",
                                tag)));
            case UNKNOWN ->
                Optional.of(note(
                        "unproven ",
                        resource,
                        what,
                        Message.of("its result for the stopped service was unknown, so it may not notice a crash"),
                        Message.of(
                                "make quickCheck fail while the service is stopped; ark kit test {} tries that",
                                resource.kit())));
            case FAILED, UNANSWERED -> Optional.empty();
        };
    }

    private static Problem note(String key, Resource resource, Message what, Message why, Message next) {
        return new Problem(
                Kind.FINDING,
                key + resource.tag(),
                Severity.INFO,
                resource.tag().value(),
                what,
                why,
                Advice.of(new Remedy.Decision(next)));
    }
}

package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedy;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.ClusterState;
import io.genericark.core.stop.StopContracts;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells the operator, before anything fails, which checks cannot confirm a stop, and which kits should declare their type. Pure. */
public final class TrackingProblems {
    private TrackingProblems() {}

    static Stream<Problem> notes(ClusterState state) {
        return state.resources().values().stream()
                .filter(Resource::wanted)
                .flatMap(resource -> notes(state, resource.tag()));
    }

    /** What the operator has yet to decide or repair about the stop of a resource. */
    public static Stream<Problem> notes(ClusterState state, Tag tag) {
        var resource = state.resources().get(tag);
        var tracking = state.trackingOf(tag);
        if (resource == null || !isUnproven(resource, tracking)) {
            return Stream.empty();
        }
        return Stream.of(note(
                "unproven ",
                resource,
                Message.of(MessageId.CHECK_NOT_PROVEN, tag),
                Message.of("it has never failed for the stopped service, so it does not confirm a stop"),
                Message.of(
                        "if the service ran already: ark resource set {} --policy check-after-remove=on."
                                + " If the check is meant to stay healthy, set it to off",
                        tag)));
    }

    private static boolean isUnproven(Resource resource, Tracking tracking) {
        return (tracking.check() == Tracking.Check.UNDECLARED || tracking.check() == Tracking.Check.PROMISED)
                && resource.policy().checkAfterRemove() == CheckAfterRemove.AUTO
                && !tracking.hasNoticedAStop();
    }

    /** For {@code ark doctor}: the type that each kit without one should declare. A healthy status leaves these out. */
    public static Stream<Problem> proposals(ClusterState state) {
        return state.resources().values().stream()
                .filter(resource -> !resource.kit().contains(":")) // its user cannot edit an agent's adapter
                .flatMap(resource -> proposal(resource, state.trackingOf(resource.tag())).stream());
    }

    private static Optional<Problem> proposal(Resource resource, Tracking tracking) {
        if (!tracking.isKnown() || tracking.type() != Tracking.Type.UNDECLARED) {
            return Optional.empty();
        }
        var why = tracking.isReleasedByRemove()
                ? Message.of("its remove also runs when its node is cut off, and a failover waits for that")
                : Message.of("ark infers how to stop it from what it observes");
        return Optional.of(note(
                "undeclared ",
                resource,
                Message.of(MessageId.TYPE_UNDECLARED, resource.tag()),
                why,
                declaration(resource, tracking)));
    }

    private static Message declaration(Resource resource, Tracking tracking) {
        var kit = resource.kit();
        if (tracking.hasNothingToRelease() && !tracking.hasReleaseSteps()) {
            return Message.of("add type = external to the description of kit {}", kit);
        }
        return switch (StopContracts.of(resource, tracking).endedBy()) {
            case PROCESSES ->
                Message.of("if its processes are the service, add type = daemon to the description of kit {}", kit);
            case RELEASE_STEPS, PROCESSES_AND_STEPS ->
                Message.of("add type = managed to the description of kit {}", kit);
            case UNKNOWN, NOTHING, ONLY_KIT ->
                Message.of(
                        "add type = managed to the description of kit {}, or type = external if nothing on the node has to end",
                        kit);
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

package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.health.Problem.Kind;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.resource.ImpliedDependencies;
import io.genericark.core.resource.MissingDependency;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.KitTraits;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds two risks in the definition of file systems: a resource that uses one without depending on it, and a shared disk that a former
 * owner could still write to. Pure.
 */
public final class StorageProblems {
    private static final String BLOCK_DEVICE = "/dev/(?!drbd|shm/).+|(PART)?(UUID|LABEL)=.+";

    private StorageProblems() {}

    /**
     * The dependencies on file systems that resources lack: warnings for resources that should run, and notes for the others and for what
     * is uncertain.
     */
    public static Stream<Problem> missingDependencies(ClusterState state) {
        var implied = implied(state);
        return state.resources().values().stream()
                .flatMap(resource -> implied.missingOf(resource).stream().map(missing -> problem(resource, missing)));
    }

    /** The first dependency that one of these resources certainly lacks. */
    public static Optional<MissingDependency> firstMissing(ClusterState state, Collection<Tag> tags) {
        var implied = implied(state);
        return tags.stream()
                .flatMap(tag -> Stream.ofNullable(state.resources().get(tag)))
                .flatMap(resource -> implied.missingOf(resource).stream())
                .filter(MissingDependency::isCertain)
                .findFirst();
    }

    private static ImpliedDependencies implied(ClusterState state) {
        var fileSystems = state.resources().values().stream()
                .filter(resource -> KitTraits.has(state, resource, KitTrait.MOUNT))
                .toList();
        return new ImpliedDependencies(fileSystems, state.dependencies());
    }

    private static Problem problem(Resource resource, MissingDependency missing) {
        return new Problem(
                Kind.STATE,
                "dependency " + missing.parent() + " " + missing.child(),
                resource.wanted() && missing.isCertain() ? Severity.WARNING : Severity.INFO,
                missing.parent().value(),
                missing.what(),
                missing.why(),
                Advice.of(Remedies.depend(missing.parent(), missing.child())));
    }

    /** Notes for {@code ark doctor}: the disks that a lost node can still write to after the takeover. */
    public static Stream<Problem> unprotectedDisks(ClusterState state) {
        var fencing = state.fencing();
        if (fencing != null && fencing.settings().mode() == FencingMode.BEFORE) {
            return Stream.empty();
        }
        return state.resources().values().stream()
                .filter(resource -> isUnprotected(state, resource))
                .map(resource -> unprotected(state, resource));
    }

    private static boolean isUnprotected(ClusterState state, Resource resource) {
        var nodes = resource.priorities().keySet();
        return KitTraits.has(state, resource, KitTrait.MOUNT)
                && nodes.size() > 1
                && nodes.stream().map(resource::parametersOn).anyMatch(StorageProblems::isUnreservedDisk)
                && Hierarchies.withDescendants(state, resource.tag()).stream()
                        .flatMap(tag -> Stream.ofNullable(state.resources().get(tag)))
                        .noneMatch(needed -> KitTraits.has(state, needed, KitTrait.EXCLUSIVE_DISK));
    }

    private static boolean isUnreservedDisk(Map<String, String> parameters) {
        return parameters.getOrDefault("device", "").matches(BLOCK_DEVICE)
                && !"bind".equals(parameters.get("type"))
                && !"true".equals(parameters.get("reservation"));
    }

    private static Problem unprotected(ClusterState state, Resource resource) {
        var tag = resource.tag();
        var fence = Remedies.decide("ark cluster set fencing KIT --mode before");
        var canReserve = KitTraits.has(state, resource, KitTrait.RESERVATION);
        // Without the parameter, the first start decides, and only the disk records that.
        var isLeftToTheDisk = canReserve
                && resource.priorities().keySet().stream()
                        .noneMatch(node ->
                                "false".equals(resource.parametersOn(node).get("reservation")));
        return new Problem(
                Kind.STATE,
                "shared disk " + tag,
                Severity.INFO,
                tag.value(),
                Message.of(
                        isLeftToTheDisk ? MessageId.SHARED_DISK_MAY_BE_UNPROTECTED : MessageId.SHARED_DISK_UNPROTECTED,
                        tag),
                isLeftToTheDisk
                        ? Message.of(
                                "unless its first start could reserve it, a node that is paused may write while the next owner does")
                        : Message.of("a node that is paused or cannot unmount it may write while the next owner does"),
                canReserve
                        ? Advice.choice(
                                "{}, or {}", Remedies.decide("ark resource set {} reservation=true --now", tag), fence)
                        : Advice.of(fence));
    }
}

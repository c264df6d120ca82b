package io.genericark.node.checks;

import io.genericark.api.Ability;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.kitclient.protocol.KitInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What a preflight can tell on a node that does not have the resource in service. A kit sees only its machine; this adds the cluster. Pure. */
public final class StandbyPreflights {
    /** The OCF agents that are known to manage an address; OCF has no way to declare that. */
    private static final Set<String> OCF_ADDRESSES = Set.of("ocf:heartbeat:IPaddr", "ocf:heartbeat:IPaddr2");

    private StandbyPreflights() {}

    /** Whether its preflight runs unasked. That of an OCF agent does not, nor one that may miss what the children provide. */
    static boolean isRegular(ClusterState state, Resource resource, List<KitInfo> kits) {
        return abilities(resource, kits).contains(Ability.PREFLIGHT)
                && providers(state, resource, kits).findAny().isEmpty();
    }

    /** Whether all that the preflight needs of the children is in service on this node. */
    static boolean hasChildren(ClusterState state, Resource resource, NodeId node, List<KitInfo> kits) {
        return providers(state, resource, kits)
                .allMatch(child -> state.statusOf(child, node).state().inService());
    }

    static boolean isDeclaredStandalone(Resource resource, List<KitInfo> kits) {
        return declares(resource, kits, Ability.STANDALONE_PREFLIGHT);
    }

    static boolean declares(Resource resource, List<KitInfo> kits, Ability ability) {
        return kit(resource, kits)
                .filter(kit -> kit.abilities().contains(ability))
                .isPresent();
    }

    /** Whether its preflight asks only this machine and its own network, and so may run often. */
    static boolean isLocal(Resource resource, List<KitInfo> kits) {
        var own = abilities(resource, kits);
        return (own.contains(Ability.STANDALONE_PREFLIGHT) || own.contains(Ability.ADDRESS))
                && !usesAws(resource, kits);
    }

    static boolean usesAws(Resource resource, List<KitInfo> kits) {
        return kit(resource, kits).filter(kit -> !kit.policy().isEmpty()).isPresent();
    }

    /** The children that may provide files which the preflight checks. */
    private static Stream<Tag> providers(ClusterState state, Resource resource, List<KitInfo> kits) {
        var own = abilities(resource, kits);
        if (own.contains(Ability.STANDALONE_PREFLIGHT) || own.contains(Ability.ADDRESS) || usesAws(resource, kits)) {
            return Stream.empty();
        }
        return below(state, resource.tag()).filter(tag -> mayProvideFiles(state, tag, kits));
    }

    private static boolean mayProvideFiles(ClusterState state, Tag tag, List<KitInfo> kits) {
        var resource = state.resources().get(tag);
        return resource != null && !abilities(resource, kits).contains(Ability.ADDRESS);
    }

    /** Kits for units and agents are made on demand, and are not among {@code kits}. */
    private static Set<Ability> abilities(Resource resource, List<KitInfo> kits) {
        if (resource.kit().startsWith("systemd:")) {
            return Set.of(Ability.PREFLIGHT, Ability.STANDALONE_PREFLIGHT);
        }
        return OCF_ADDRESSES.contains(resource.kit())
                ? Set.of(Ability.ADDRESS)
                : kit(resource, kits).<Set<Ability>>map(KitInfo::abilities).orElse(Set.of());
    }

    private static Optional<KitInfo> kit(Resource resource, List<KitInfo> kits) {
        var name = KitCompatibility.baseName(resource.kit());
        return kits.stream().filter(kit -> kit.descriptor().name().equals(name)).findFirst();
    }

    private static Stream<Tag> below(ClusterState state, Tag tag) {
        return Hierarchies.withDescendants(state, tag).stream().filter(each -> !each.equals(tag));
    }

    /** The findings of a preflight on this node, without {@code HELD}, {@code DEPENDENT} and {@code ABSENT}. */
    public static List<Finding> resolved(
            ClusterState state, Tag tag, NodeId node, List<KitInfo> kits, List<Finding> findings) {
        return findings.stream()
                .map(finding -> switch (finding.severity()) {
                    case OK, UNKNOWN, WARNING, ERROR -> finding;
                    case HELD -> explained(finding, owner(state, tag, node), Severity.UNKNOWN);
                    case DEPENDENT -> explained(finding, missingProvider(state, tag, node, _ -> true), Severity.ERROR);
                    case ABSENT ->
                        explained(
                                finding,
                                missingProvider(state, tag, node, other -> mayProvideFiles(state, other, kits)),
                                Severity.ERROR);
                })
                .toList();
    }

    private static Optional<String> owner(ClusterState state, Tag tag, NodeId node) {
        return Optional.ofNullable(state.placementOf(tag).owner())
                .filter(owner -> !owner.equals(node)
                        && state.statusOf(tag, owner).state().inService())
                .map(owner -> tag + " is in service on " + owner);
    }

    /** Any part of the service may provide something, unless it starts later. A dependency that is not declared is a problem of its own. */
    private static Optional<String> missingProvider(
            ClusterState state, Tag tag, NodeId node, Predicate<Tag> mayProvide) {
        var later = Hierarchies.withAncestors(state, tag);
        return Stream.concat(below(state, tag), Hierarchies.of(state, tag).members().stream())
                .filter(other -> !later.contains(other)
                        && !state.statusOf(other, node).state().inService())
                .filter(mayProvide)
                .findFirst()
                .map(other -> other + " is not in service on " + node);
    }

    private static Finding explained(Finding finding, Optional<String> reason, Severity otherwise) {
        return reason.map(why ->
                        new Finding(Severity.OK, finding.what(), finding.why() + "; as expected, because " + why, ""))
                .orElse(new Finding(otherwise, finding.what(), finding.why(), finding.next()));
    }
}

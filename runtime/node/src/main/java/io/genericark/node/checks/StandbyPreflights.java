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
        return kit(resource, kits)
                .filter(kit -> kit.abilities().contains(Ability.STANDALONE_PREFLIGHT))
                .isPresent();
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
        return below(state, resource.tag()).filter(tag -> {
            var child = state.resources().get(tag);
            return child != null && !abilities(child, kits).contains(Ability.ADDRESS);
        });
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

    /** The findings of a preflight on this node, without {@code HELD} and {@code DEPENDENT}. */
    public static List<Finding> resolved(ClusterState state, Tag tag, NodeId node, List<Finding> findings) {
        return findings.stream()
                .map(finding -> switch (finding.severity()) {
                    case OK, UNKNOWN, WARNING, ERROR -> finding;
                    case HELD -> explained(finding, owner(state, tag, node));
                    case DEPENDENT -> explained(finding, missingChild(state, tag, node));
                })
                .toList();
    }

    private static Optional<String> owner(ClusterState state, Tag tag, NodeId node) {
        return Optional.ofNullable(state.placementOf(tag).owner())
                .filter(owner -> !owner.equals(node)
                        && state.statusOf(tag, owner).state().inService())
                .map(owner -> tag + " is in service on " + owner);
    }

    private static Optional<String> missingChild(ClusterState state, Tag tag, NodeId node) {
        return below(state, tag)
                .filter(child -> !state.statusOf(child, node).state().inService())
                .findFirst()
                .map(child -> child + " is not in service on " + node);
    }

    private static Finding explained(Finding finding, Optional<String> reason) {
        return reason.map(why ->
                        new Finding(Severity.OK, finding.what(), finding.why() + "; as expected, because " + why, ""))
                .orElse(new Finding(Severity.UNKNOWN, finding.what(), finding.why(), finding.next()));
    }
}

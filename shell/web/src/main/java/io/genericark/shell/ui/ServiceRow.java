package io.genericark.shell.ui;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.api.Ability;
import io.genericark.api.ParameterType;
import io.genericark.core.NodeId;
import io.genericark.core.placement.Phase;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.candidates.Maintenance;
import io.genericark.core.rules.releases.FencedNodes;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/**
 * What the row of a service needs in addition to the status: where clients reach it, and what can be done with it now. Pure.
 *
 * @param addresses by the tag of each resource that has one
 * @param targets the nodes to which it can move, or on which it can start if it has no node; the best first
 */
record ServiceRow(Map<String, String> addresses, List<NodeId> targets, boolean canRestart) {
    private static final Set<String> ADDRESS_TYPES = Set.of(ParameterType.TEXT.name(), ParameterType.LIST.name());

    /** The parameter that holds the address, by the name of each kit that declares {@link Ability#ADDRESS}. */
    static Map<String, String> addressParameters(List<Kit> kits) {
        var parameters = new HashMap<String, String>();
        for (var kit : kits) {
            if (kit.abilities().contains(Ability.ADDRESS.name())) {
                kit.parameters().stream()
                        .filter(each -> each.required() && ADDRESS_TYPES.contains(each.type()))
                        .map(Parameter::name)
                        .findFirst()
                        .ifPresent(name -> parameters.put(kit.name(), name));
            }
        }
        return parameters;
    }

    /**
     * The rows by the name of each service.
     *
     * @param shown makes the text of a parameter from its name and value
     */
    static Map<String, ServiceRow> all(
            ClusterSnapshot snapshot, Map<String, String> addressParameters, BinaryOperator<String> shown) {
        var state = snapshot.state();
        var rows = new TreeMap<String, ServiceRow>();
        for (var service : Hierarchies.all(state)) {
            var placement = state.placementOf(service.key());
            var addresses = new TreeMap<String, String>();
            for (var tag : service.members()) {
                var resource = Objects.requireNonNull(state.resources().get(tag));
                var name = addressParameters.get(resource.kit());
                var value = name == null ? null : inForce(placement, resource).get(name);
                if (name != null && value != null) {
                    addresses.put(tag.value(), shown.apply(name, value));
                }
            }
            rows.put(
                    service.name().value(),
                    new ServiceRow(
                            addresses,
                            targets(snapshot, service, placement),
                            canRestart(snapshot, service, placement)));
        }
        return rows;
    }

    /** A changed address waits for the next start, and until then clients reach the old one. */
    private static Map<String, String> inForce(Placement placement, Resource resource) {
        var owner = placement.owner();
        return owner == null ? resource.parameters() : placement.parametersOn(owner, resource);
    }

    private static List<NodeId> targets(ClusterSnapshot snapshot, Hierarchy service, Placement placement) {
        if (placement.phase() != Phase.PLACED && placement.phase() != Phase.OUT) {
            return List.of();
        }
        var state = snapshot.state();
        var fenced = FencedNodes.assumingFenced(state);
        return state.nodes().keySet().stream()
                .filter(node -> !node.equals(placement.owner()))
                .filter(node -> Candidates.inability(fenced, service, node) == null)
                .filter(node -> KitCompatibility.of(state, service, node).fit() == KitCompatibility.Fit.FITS)
                .filter(node ->
                        placement.owner() == null || !state.node(node).health().sick())
                .filter(node ->
                        snapshot.peer(node).filter(peer -> peer.pathsUp() == 0).isEmpty())
                .sorted(Candidates.bestFirst(state, service))
                .toList();
    }

    private static boolean canRestart(ClusterSnapshot snapshot, Hierarchy service, Placement placement) {
        var owner = placement.owner();
        return owner != null
                && placement.phase() == Phase.PLACED
                && snapshot.state().anyWanted(service)
                && Maintenance.inability(snapshot.state(), service, owner) == null;
    }
}

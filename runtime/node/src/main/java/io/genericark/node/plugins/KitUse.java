package io.genericark.node.plugins;

import io.genericark.api.Ability;
import io.genericark.api.ParameterSpec;
import io.genericark.api.Parameters;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.FencingSettings;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RetiredParameters;
import io.genericark.text.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What a resource, or the cluster's fencing, needs of its kit. Pure.
 *
 * @param user the tag of the resource, or "fencing"
 * @param parameters each set that the kit may be called with
 */
record KitUse(String user, Kind kind, String kit, List<Map<String, String>> parameters, Set<Ability> abilities) {

    /** Who uses the kit. */
    enum Kind {
        /** A resource that runs, or should. */
        ACTIVE,
        OUT_OF_SERVICE,
        FENCING
    }

    /** All uses of kits, with the parameters that these nodes call them with. */
    static List<KitUse> of(ClusterState state, Predicate<NodeId> on) {
        var uses = new ArrayList<KitUse>();
        state.resources().values().forEach(resource -> uses.add(of(state, resource, on)));
        var fencing = state.fencing();
        if (fencing != null) {
            uses.add(of(state, fencing.settings()));
        }
        return uses;
    }

    /**
     * A resource's use of its kit. That includes the parameters that it was restored with, because a running resource is
     * checked and removed with those.
     */
    private static KitUse of(ClusterState state, Resource resource, Predicate<NodeId> on) {
        var tag = resource.tag();
        List<Map<String, String>> parameters = resource.priorities().isEmpty()
                ? List.of(resource.parameters())
                : resource.priorities().keySet().stream()
                        .filter(on)
                        .flatMap(node -> Stream.<Map<String, String>>of(
                                resource.parametersOn(node),
                                state.placementOf(tag).parametersOn(node, resource)))
                        .distinct()
                        .toList();
        var isActive = resource.wanted()
                || state.nodes().keySet().stream()
                        .anyMatch(node -> state.statusOf(tag, node).state().inService());
        return new KitUse(
                tag.value(),
                isActive ? Kind.ACTIVE : Kind.OUT_OF_SERVICE,
                KitCompatibility.baseName(resource.kit()),
                parameters,
                state.replicationOf(tag).isOn() ? Set.of(Ability.REPLICATE) : Set.of());
    }

    /** The use of a kit for fencing. A node without parameters of its own, such as a witness, is left out: it may never be shut down. */
    private static KitUse of(ClusterState state, FencingSettings fencing) {
        var targets = fencing.nodeParameters().isEmpty()
                ? state.nodes().keySet()
                : fencing.nodeParameters().keySet();
        return new KitUse(
                "fencing",
                Kind.FENCING,
                KitCompatibility.baseName(fencing.kit()),
                targets.stream()
                        .<Map<String, String>>map(fencing::parametersFor)
                        .distinct()
                        .toList(),
                Set.of(Ability.FENCE));
    }

    /** Why this version of its kit would not work for it; empty when it would. */
    List<String> misfits(KitInfo version) {
        return Stream.concat(
                        abilities.stream()
                                .filter(needed -> !version.abilities().contains(needed))
                                .map(needed -> "the kit lacks the ability " + needed),
                        parameters.stream().flatMap(given -> problems(version, given).stream()))
                .distinct()
                .toList();
    }

    /** Why this version of the kit would refuse the parameters. The value of a secret is not checked, because the reason would show it. */
    private static List<String> problems(KitInfo version, Map<String, String> given) {
        var specs = new ArrayList<ParameterSpec>();
        var plain = new TreeMap<>(RetiredParameters.without(version.descriptor().name(), given));
        for (var spec : version.descriptor().parameters()) {
            var text = given.get(spec.name());
            if (text != null && Passwords.secretIn(text).isPresent()) {
                plain.remove(spec.name());
            } else {
                specs.add(spec);
            }
        }
        return Parameters.problems(specs, plain);
    }

    /** The command that ends this use. */
    String howToEnd() {
        return kind == Kind.FENCING ? "ark cluster set fencing off" : "ark resource delete " + user;
    }
}

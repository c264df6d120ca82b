package io.genericark.scenario;

import io.genericark.core.Tag;
import io.genericark.core.node.lease.StoreStatus;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes the current state of the cluster and its nodes to the trace. */
final class Overview {
    private Overview() {}

    static void show(Stage stage) {
        var state = stage.log.state();
        for (var node : state.nodes().values()) {
            stage.trace.view("node " + node.id() + ": " + node(node) + activity(stage, node));
        }
        stage.actors().values().forEach(a -> store(stage, a));
        for (var hierarchy : Hierarchies.all(state)) {
            stage.trace.view(hierarchy.name() + ": " + placement(state.placementOf(hierarchy.key())));
            hierarchy.restoreOrder().reversed().forEach(tag -> status(stage, state, hierarchy, tag));
        }
    }

    /** What a running node says about the third vote, in a cluster that has a store. */
    private static void store(Stage stage, Actor actor) {
        var view = actor.view();
        if (view == null || !actor.takesPart() || stage.log.state().store() == null) {
            return;
        }
        var status = StoreStatus.of(view, actor.now());
        stage.trace.view("store, says " + actor.id + ": " + status.line());
        status.problem().ifPresent(p -> stage.trace.view("  " + p.sentence()));
    }

    private static String node(ClusterNode node) {
        var text = new StringBuilder(node.presence().name().toLowerCase(Locale.ROOT));
        if (node.incarnation() > 1) {
            text.append(", incarnation ").append(node.incarnation());
        }
        if (node.role() == NodeRole.WITNESS) {
            text.append(", witness");
        }
        if (node.mode() != NodeMode.ONLINE) {
            text.append(", ").append(node.mode().name().toLowerCase(Locale.ROOT));
        }
        if (!node.suspectedBy().isEmpty()) {
            text.append(", suspected by ").append(node.suspectedBy());
        }
        return text.toString();
    }

    private static String activity(Stage stage, ClusterNode node) {
        var actor = stage.actors().get(node.id());
        if (actor == null) {
            return "";
        }
        var view = actor.view();
        if (!actor.takesPart() || view == null) {
            return "; does not run";
        }
        return "; " + view.activity().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String placement(Placement p) {
        var failures = p.failedOn().entrySet().stream()
                .map(e -> "; not on " + e.getKey() + ": " + e.getValue())
                .collect(Collectors.joining());
        var where = switch (p.phase()) {
            case OUT -> "out";
            case PLACED -> "placed on " + p.owner() + ", epoch " + p.epoch();
            case UNPROTECTED -> "unprotected on " + p.owner();
            case RELEASING -> "being released by " + p.owner() + ", epoch " + p.epoch();
        };
        var parameters = p.restoredWith().entrySet().stream()
                .map(e -> "; " + e.getKey() + " was restored with " + e.getValue())
                .collect(Collectors.joining());
        return where + " (" + p.cause() + ")" + failures + parameters;
    }

    private static void status(Stage stage, ClusterState state, Hierarchy hierarchy, Tag tag) {
        var said = state.nodes().keySet().stream()
                .filter(n -> state.states().containsKey(tag)
                        && java.util.Objects.requireNonNull(state.states().get(tag))
                                .containsKey(n))
                .map(n -> {
                    var status = state.statusOf(tag, n);
                    return " " + n + " " + status.state() + (status.note().isEmpty() ? "" : " (" + status.note() + ")");
                })
                .toList();
        var wanted =
                java.util.Objects.requireNonNull(state.resources().get(tag)).wanted() ? "" : " (not wanted)";
        var alone = hierarchy.members().size() == 1 && said.isEmpty() && wanted.isEmpty();
        if (!alone) {
            stage.trace.view("  " + tag + wanted + ":" + String.join(",", said) + active(stage, tag));
        }
    }

    private static String active(Stage stage, Tag tag) {
        List<String> on = stage.actors().values().stream()
                .filter(a -> a.machine.active().contains(tag))
                .map(a -> a.id.value())
                .toList();
        return stage.actors().isEmpty() ? "" : on.isEmpty() ? "; runs nowhere" : "; runs on " + String.join(" ", on);
    }
}

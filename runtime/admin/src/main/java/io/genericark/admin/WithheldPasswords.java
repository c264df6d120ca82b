package io.genericark.admin;

import io.genericark.core.Tag;
import io.genericark.core.drill.Drill;
import io.genericark.core.drill.Drills;
import io.genericark.core.placement.Placement;
import io.genericark.core.resource.Probe;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.UnreleasedResource;
import io.genericark.text.Passwords;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** What a node answers to readers and operators: its replies without the passwords that are stored in clear text. Pure. */
public final class WithheldPasswords {
    private WithheldPasswords() {}

    static AdminReply of(AdminReply reply) {
        if (reply instanceof AdminReply.Snapshot(var state, var node)) {
            return new AdminReply.Snapshot(of(state), node);
        }
        return reply instanceof AdminReply.Configured(var timing, var configuration, var file)
                ? new AdminReply.Configured(timing, Passwords.withheld("", configuration), file)
                : reply;
    }

    static ClusterState of(ClusterState state) {
        return state.with()
                .resources(mapped(state.resources(), (_, resource) -> of(resource)))
                .placements(mapped(state.placements(), (_, placement) -> of(placement, state)))
                .nodes(mapped(state.nodes(), (_, node) -> of(node)))
                .fencing(of(state.fencing()))
                .drills(of(state.drills()))
                .build();
    }

    public static Resource of(Resource resource) {
        return resource.with()
                .id(Passwords.withheld("", resource.id()))
                .parameters(of(resource.parameters()))
                .nodeParameters(mapped(resource.nodeParameters(), (_, own) -> of(own)))
                .policy(resource.policy().withProbe(of(resource.policy().probe())))
                .build();
    }

    private static Placement of(Placement placement, ClusterState state) {
        return placement.restoredWith().isEmpty()
                ? placement
                : placement.withRestoredWith(mapped(
                        placement.restoredWith(),
                        (tag, inForce) -> earlier(inForce, configured(state, placement, tag))));
    }

    private static Map<String, String> configured(ClusterState state, Placement placement, Tag tag) {
        var resource = state.resources().get(tag);
        return resource == null || placement.owner() == null ? Map.of() : resource.parametersOn(placement.owner());
    }

    /** A password that was changed must still differ from the new one, so that the change is shown as pending. */
    private static SortedMap<String, String> earlier(
            SortedMap<String, String> inForce, Map<String, String> configured) {
        return mapped(inForce, (name, value) -> {
            var shown = Passwords.withheld(name, value);
            return shown.equals(value) || value.equals(configured.get(name)) ? shown : shown + " before the change";
        });
    }

    private static ClusterNode of(ClusterNode node) {
        return node.withLeftovers(mapped(
                node.leftovers(),
                (_, left) -> left.startedWith() == null
                        ? left
                        : new UnreleasedResource(left.why(), left.until(), of(left.startedWith()))));
    }

    private static @Nullable Fencing of(@Nullable Fencing fencing) {
        if (fencing == null) {
            return null;
        }
        var settings = fencing.settings();
        return new Fencing(
                new FencingSettings(
                        settings.kit(),
                        settings.mode(),
                        settings.timeoutMillis(),
                        of(settings.parameters()),
                        mapped(settings.nodeParameters(), (_, own) -> of(own))),
                fencing.fences(),
                fencing.checks(),
                fencing.poweredOffBy());
    }

    private static Drills of(Drills drills) {
        var running = drills.running();
        return new Drills(
                drills.lastId(),
                drills.scheduled().stream().map(WithheldPasswords::of).toList(),
                running == null ? null : running.withDrill(of(running.drill())),
                drills.finished().stream().map(WithheldPasswords::of).toList(),
                mapped(drills.failures(), (_, drill) -> of(drill)));
    }

    private static Drill of(Drill drill) {
        return drill.withPlan(drill.plan().withProbe(of(drill.plan().probe())));
    }

    private static Probe of(Probe probe) {
        return probe.exists() ? new Probe(probe.kind(), Passwords.withheld("", probe.target())) : probe;
    }

    private static SortedMap<String, String> of(SortedMap<String, String> parameters) {
        return mapped(parameters, Passwords::withheld);
    }

    /** The same map if nothing changes, which the cache of the verdicts recognizes at no cost. */
    private static <K, V> SortedMap<K, V> mapped(SortedMap<K, V> map, BiFunction<K, V, V> change) {
        var changed = new TreeMap<>(map);
        changed.replaceAll(change);
        return Objects.equals(changed, map) ? map : changed;
    }
}

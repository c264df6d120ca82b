package io.genericark.shell.ui;

import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.ClusterSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/** Reads the routes of VIPs while a page is open: after each change of the resource, and otherwise seldom, because it calls AWS. Thread-safe. */
final class VipObserver {
    private static final Duration EVERY = Duration.ofSeconds(30);
    private static final String PARAMETER = "vip";
    private static final int MOST = 10;

    /** The key under which paths are cached: those that were read in one situation say nothing about another. */
    private record Situation(Tag tag, long epoch, ResourceStatus status) {}

    private record Observation(long atMillis, Message problem, List<VipDiagram.Row> paths) {
        boolean isEmpty() {
            return paths.isEmpty() && problem.isEmpty();
        }
    }

    private final Commands commands;
    private final Time time;
    private final Map<Situation, Refreshed<Observation>> observations = new HashMap<>();

    VipObserver(Commands commands, Time time) {
        this.commands = commands;
        this.time = time;
    }

    /** The diagrams of the wanted VIPs, as far as their paths have been read. Does not block. */
    synchronized List<VipDiagram> diagrams(NodeAccess node, ClusterSnapshot snapshot) {
        var current = new HashSet<Situation>();
        var diagrams = new ArrayList<VipDiagram>();
        var vips = snapshot.state().resources().values().stream()
                .filter(resource -> resource.wanted() && resource.parameters().containsKey(PARAMETER))
                .limit(MOST)
                .toList();
        for (var resource : vips) {
            var tag = resource.tag();
            var placement = snapshot.state().placementOf(tag);
            var owner = placement.owner();
            if (owner == null || !snapshot.stateOf(tag).inService()) {
                diagrams.add(VipDiagram.without(tag, Message.of("{} is not in service", tag)));
                continue;
            }
            var situation =
                    new Situation(tag, placement.epoch(), snapshot.state().statusOf(tag, owner));
            current.add(situation);
            var seen = observations
                    .computeIfAbsent(situation, _ -> new Refreshed<>(time, EVERY))
                    .get(() -> observe(node, snapshot, resource, owner));
            if (seen.isEmpty()) {
                diagrams.add(VipDiagram.without(tag, Message.of("Reading the route tables")));
            } else if (!seen.get().isEmpty()) {
                diagrams.add(new VipDiagram(
                        tag.value(),
                        snapshot.millisSince(seen.get().atMillis()),
                        seen.get().problem(),
                        seen.get().paths()));
            }
        }
        observations.keySet().retainAll(current);
        return diagrams;
    }

    private Observation observe(NodeAccess node, ClusterSnapshot snapshot, Resource resource, NodeId owner) {
        try {
            var walks = commands.walks(node, snapshot, resource.tag());
            var paths = walks.isPresent()
                    ? VipDiagram.ofWalks(walks.get(), owner)
                    : traced(node, snapshot, resource, owner);
            return new Observation(time.nowMillis(), Message.of(""), paths);
        } catch (CommandFailure e) {
            return new Observation(time.nowMillis(), e.message(), List.of());
        }
    }

    private static List<VipDiagram.Row> traced(
            NodeAccess node, ClusterSnapshot snapshot, Resource resource, NodeId owner) {
        var seen = node.inspect(new AdminRequest.Inspect(resource.tag(), AdminRequest.Inspection.TRACE));
        if (!seen.outcome().equals("OK") && !seen.outcome().equals("UNSUPPORTED")) {
            throw Exit.FAILED.failure(seen.reason());
        }
        return VipDiagram.ofTraces(
                resource.parameters().getOrDefault(PARAMETER, ""),
                seen.traces(),
                snapshot.report().node(),
                owner);
    }
}

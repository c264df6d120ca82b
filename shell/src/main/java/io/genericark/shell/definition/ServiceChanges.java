package io.genericark.shell.definition;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.dryrun.ChildStart;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes of what belongs together, of where it runs, and whether it does. Everything that can stay in service does. */
record ServiceChanges(DryRunChanges changes, Definition wanted, Surplus surplus) {
    private static final String REASON = "the definition of the cluster was applied";

    private ClusterState state() {
        return changes.state();
    }

    private Resource resource(Tag tag) {
        return Objects.requireNonNull(state().resources().get(tag));
    }

    // ---- modes ----------------------------------------------------------------------------------------------------

    /** Ends the maintenance and drains that the definition does not want. That comes first, because it makes room for moves. */
    void endMaintenance() {
        for (var node : state().nodes().values()) {
            var next = wanted.modes().get(node.id());
            var isBetween = node.mode() == NodeMode.STANDBY && next == NodeMode.MAINTENANCE;
            if (node.mode() == NodeMode.ONLINE || (next != null && next != NodeMode.ONLINE && !isBetween)) {
                continue;
            }
            if (next != null || surplus == Surplus.DELETE) {
                changes.add(
                        Change.Kind.CHANGE, node.id(), "online again", new Command.SetMode(node.id(), NodeMode.ONLINE));
            } else {
                changes.keep(node.id(), node.mode() == NodeMode.STANDBY ? "drained" : "in maintenance");
            }
        }
        for (var resource : state().resources().values()) {
            var tag = resource.tag();
            var next = wanted.monitoring().get(tag);
            if (resource.monitoring() == Monitoring.ON
                    || next == Monitoring.MAINTENANCE
                    || !wanted.resources().containsKey(tag)) {
                continue;
            }
            if (next != null || surplus == Surplus.DELETE) {
                changes.add(Change.Kind.CHANGE, tag, "monitored again", new Command.SetMonitoring(tag, Monitoring.ON));
            } else {
                changes.keep(tag, "in maintenance");
            }
        }
    }

    /** Drains the nodes that are defined as drained. That comes before resources are started, so that they do not start there. */
    void standBy() {
        wanted.modes().forEach((node, mode) -> {
            if (mode == NodeMode.STANDBY) {
                changes.add(Change.Kind.CHANGE, node, "drained", new Command.SetMode(node, mode));
            }
        });
    }

    /** Begins the maintenance that the definition wants. That comes last, because what is in maintenance does not move. */
    void beginMaintenance() {
        wanted.monitoring().forEach((tag, monitoring) -> {
            if (monitoring == Monitoring.MAINTENANCE && resource(tag).monitoring() != monitoring) {
                changes.add(Change.Kind.CHANGE, tag, "maintenance", new Command.SetMonitoring(tag, monitoring));
            }
        });
        wanted.modes().forEach((node, mode) -> {
            if (mode == NodeMode.MAINTENANCE) {
                changes.add(Change.Kind.CHANGE, node, "maintenance", new Command.SetMode(node, mode));
            }
        });
    }

    // ---- hierarchies ----------------------------------------------------------------------------------------------

    /**
     * Drops dependencies and stops what is meant to stop, parents first. What stays in service is split off before that. A dependency between
     * two resources that both stop is dropped last, because it orders their stops, also after an interruption.
     */
    void splitAndStop(SortedSet<Tag> doomed) {
        var parentsFirst = Hierarchies.all(state()).stream()
                .flatMap(hierarchy -> hierarchy.restoreOrder().reversed().stream())
                .toList();
        var dropped = dropped(doomed);
        var stopping = new TreeSet<Tag>();
        for (var tag : parentsFirst) {
            var isNeeded = Hierarchies.parents(state(), tag).stream()
                    .filter(parent -> !dropped.contains(new Dependency(parent, tag)))
                    .anyMatch(parent -> resource(parent).wanted() && !stopping.contains(parent));
            if (doomed.contains(tag) || (wanted.goals().get(tag) == DesiredState.OUT_OF_SERVICE && !isNeeded)) {
                stopping.add(tag);
            }
        }
        var last = dropped.stream()
                .filter(needs -> stopping.contains(needs.parent()) && stopping.contains(needs.child()))
                .toList();
        dropped.stream().filter(needs -> !last.contains(needs)).forEach(this::drop);
        for (var tag : parentsFirst) {
            if (doomed.contains(tag) && resource(tag).wanted()) {
                changes.add(Change.Kind.STOP, tag, "", new Command.Remove(tag));
            }
        }
        stopUnwanted();
        last.forEach(this::drop);
    }

    private SortedSet<Dependency> dropped(SortedSet<Tag> doomed) {
        var dropped = new TreeSet<Dependency>();
        for (var needs : state().dependencies()) {
            var isDoomed = doomed.contains(needs.parent()) || doomed.contains(needs.child());
            if (!isDoomed && wanted.dependencies().contains(needs)) {
                continue;
            }
            if (isDoomed || surplus == Surplus.DELETE) {
                dropped.add(needs);
            } else {
                changes.keep(needs.parent(), "needs " + needs.child());
            }
        }
        return dropped;
    }

    private void drop(Dependency needs) {
        changes.add(
                Change.Kind.CHANGE,
                needs.parent(),
                "no longer needs " + needs.child(),
                new Command.Undepend(needs.parent(), needs.child()));
    }

    void joinHierarchies() {
        for (var needs : wanted.dependencies()) {
            if (!state().dependencies().contains(needs)) {
                bringTogether(needs);
                startChild(needs);
                changes.add(
                        Change.Kind.CHANGE,
                        needs.parent(),
                        "needs " + needs.child(),
                        new Command.Depend(needs.parent(), needs.child()));
            }
        }
    }

    private void startChild(Dependency needs) {
        if (ChildStart.isNeeded(state(), needs)) {
            ChildStart.command(state(), needs)
                    .ifPresent(restore -> changes.add(Change.Kind.START, needs.child(), "on " + restore.on(), restore));
        }
    }

    /** Prepares two hierarchies for a new dependency: they can be joined only if they run on one node, on which all members can run. */
    private void bringTogether(Dependency needs) {
        var both = Stream.of(needs.parent(), needs.child())
                .filter(tag -> state().resources().containsKey(tag))
                .map(tag -> Hierarchies.of(state(), tag))
                .toList();
        var members = both.stream().flatMap(h -> h.members().stream()).collect(Collectors.toSet());
        var running = both.stream()
                .filter(h -> state().placementOf(h.key()).owner() != null)
                .toList();
        var owners = running.stream()
                .map(h -> Objects.requireNonNull(state().placementOf(h.key()).owner()))
                .collect(Collectors.toCollection(TreeSet::new));
        if (owners.isEmpty() || (owners.size() == 1 && isExtended(members, owners.first()))) {
            return;
        }
        var order = Comparator.<NodeId>comparingInt(node -> owners.contains(node) ? 0 : 1)
                .thenComparing(
                        node -> resource(running.getFirst().top()).priorities().getOrDefault(node, Integer.MAX_VALUE));
        state().nodes().keySet().stream()
                .filter(node -> isExtended(members, node))
                .filter(node -> running.stream().allMatch(h -> isOn(h, node) || canTake(h, node)))
                .min(order)
                .ifPresent(node -> running.stream().filter(h -> !isOn(h, node)).forEach(h -> move(h, node)));
    }

    private boolean isExtended(Collection<Tag> members, NodeId node) {
        return members.stream().allMatch(tag -> resource(tag).priorities().containsKey(node));
    }

    private boolean isOn(Hierarchy hierarchy, NodeId node) {
        return node.equals(state().placementOf(hierarchy.key()).owner());
    }

    private boolean canTake(Hierarchy hierarchy, NodeId node) {
        return Candidates.obstacleOnRequest(state(), hierarchy, node) == null;
    }

    private void move(Hierarchy hierarchy, NodeId to) {
        var name = hierarchy.name();
        changes.add(
                Change.Kind.MOVE,
                name,
                "from " + state().placementOf(name).owner() + " to " + to,
                new Command.Switchover(name, to, REASON));
    }

    // ---- nodes ----------------------------------------------------------------------------------------------------

    /** Resources leave the nodes that they are no longer extended to. What runs there moves first. */
    void leaveNodes() {
        for (var hierarchy : Hierarchies.all(state())) {
            var owner = state().placementOf(hierarchy.key()).owner();
            if (owner != null && !mayStay(hierarchy, owner)) {
                move(hierarchy, target(hierarchy, owner));
            }
        }
        for (var resource : state().resources().values()) {
            var left = new TreeSet<>(resource.priorities().keySet());
            left.removeAll(priorities(resource.tag()).keySet());
            for (var node : left) {
                changes.add(
                        Change.Kind.CHANGE,
                        resource.tag(),
                        "no longer on " + node,
                        new Command.Unextend(resource.tag(), node));
            }
        }
    }

    private NodeId target(Hierarchy hierarchy, NodeId owner) {
        return state().nodes().keySet().stream()
                .filter(node -> mayStay(hierarchy, node) && canTake(hierarchy, node))
                .min(Comparator.comparing(node -> priorities(hierarchy.top()).getOrDefault(node, Integer.MAX_VALUE)))
                .orElseThrow(() -> new ImpossibleChangeException(
                        Rejection.Kind.REFUSED,
                        hierarchy.name() + " runs on " + owner
                                + ", which is not among its nodes in the definition, and none of those can take it now."
                                + " Next: ark why " + hierarchy.name() + "; to stop it: ark resource stop "
                                + hierarchy.name()));
    }

    private boolean mayStay(Hierarchy hierarchy, NodeId node) {
        return hierarchy.members().stream().allMatch(tag -> priorities(tag).containsKey(node));
    }

    /** A resource's priorities as the definition wants them, or its current ones if it is not defined. */
    private SortedMap<NodeId, Integer> priorities(Tag tag) {
        var next = wanted.resources().get(tag);
        return next == null || !DefinitionChanges.isSame(resource(tag), next)
                ? resource(tag).priorities()
                : next.priorities();
    }

    // ---- service --------------------------------------------------------------------------------------------------

    private void stopUnwanted() {
        for (var tag : List.copyOf(state().resources().keySet())) {
            if (wanted.goals().get(tag) == DesiredState.OUT_OF_SERVICE
                    && resource(tag).wanted()) {
                stop(tag);
            }
        }
    }

    /**
     * Plans the stop of a resource. Everything that needs it stops with it, so the resource is kept unless all of that is
     * meant to stop.
     */
    private void stop(Tag tag) {
        var needing = Hierarchies.withAncestors(state(), tag).stream()
                .filter(each -> !each.equals(tag) && resource(each).wanted())
                .toList();
        var going = needing.stream()
                .filter(each -> wanted.goals().get(each) != DesiredState.OUT_OF_SERVICE)
                .findFirst();
        if (going.isPresent()) {
            changes.keep(tag, "in service, because " + going.get() + " needs it");
        } else {
            changes.add(
                    Change.Kind.STOP,
                    tag,
                    needing.isEmpty()
                            ? ""
                            : "with "
                                    + needing.stream().map(Tag::value).collect(Collectors.joining(" "))
                                    + ", which needs it",
                    new Command.Remove(tag));
        }
    }

    void start() {
        var seen = new TreeSet<Tag>();
        wanted.goals().keySet().forEach(tag -> start(tag, seen));
    }

    /** Plans the start of a resource. Its neighbours start first, because their nodes decide where it may run. */
    private void start(Tag tag, Set<Tag> seen) {
        if (isToBeStarted(tag)
                && Hierarchies.parents(state(), tag).stream().noneMatch(this::isToBeStarted)
                && seen.add(tag)) {
            neighbours(tag).forEach(other -> start(other, seen));
            changes.add(Change.Kind.START, tag, "", new Command.Restore(tag, null));
        }
    }

    /** All resources of the services that the colocation policies of this service name. */
    private List<Tag> neighbours(Tag tag) {
        return Hierarchies.of(state(), tag).members().stream()
                .flatMap(member -> wanted.rules().colocationOf(member).others().stream())
                .flatMap(other -> Hierarchies.of(state(), other).members().stream())
                .toList();
    }

    private boolean isToBeStarted(Tag tag) {
        return wanted.goals().get(tag) == DesiredState.IN_SERVICE
                && !resource(tag).wanted();
    }

    /** Applies changed parameters to what runs. */
    void restart() {
        for (var hierarchy : Hierarchies.all(state())) {
            var placement = state().placementOf(hierarchy.key());
            for (var restart : Restarts.of(state(), placement.restoredWith().keySet(), "")) {
                changes.add(
                        Change.Kind.RESTART, restart.tag(), "with its new parameters on " + placement.owner(), restart);
            }
        }
    }
}

package io.genericark.core.rules;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Safeguard;
import io.genericark.core.Severity;
import io.genericark.core.SortedMaps;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.drill.Drills;
import io.genericark.core.kit.ClusterKits;
import io.genericark.core.placement.Countdown;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlacementPolicies;
import io.genericark.core.replication.Replication;
import io.genericark.core.resource.DataCopies;
import io.genericark.core.resource.DataMark;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DependencyGraph;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.resource.Preflights;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Fencing;
import io.genericark.core.state.Reconfiguration;
import io.genericark.core.state.Retention;
import io.genericark.core.state.Scope;
import io.genericark.core.state.SecretChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The next cluster state while one command is applied to it. Lives inside one call of {@code ClusterMachine}.
 *
 * <p>The rules change this draft, and never the state that it began with ({@link #before}). A rejected command discards the draft, so a
 * rule may reject after it has made changes, except within a batch or where another rule catches the rejection. Otherwise half of a refused
 * command would stay in the state. A rule may also make a transaction of its own, to try a change without any effect.
 */
public final class ClusterTransaction {
    public final ClusterState before;
    public final long index;
    public final long atMillis;
    private final Set<Safeguard> safeguards;
    public String cluster;
    public Timing timing;
    public long epoch;
    public long votersVersion;
    public final SortedSet<NodeId> votersConfirmed;
    public final SortedMap<NodeId, ClusterNode> nodes;
    public PersistentMap<Tag, Resource> resources;

    /** A graph, so that {@link #state} need not build one each time. */
    private DependencyGraph dependencies;

    public PersistentMap<Tag, Placement> placements;
    public PersistentMap<Tag, SortedMap<NodeId, ResourceStatus>> states;
    public PersistentMap<Tag, DataCopies> data;
    public PersistentMap<Tag, Replication> replication;
    public PersistentMap<Tag, LastOwner> lastOwners;
    public PersistentMap<Tag, DataMark> marks;
    public PersistentMap<String, SecretChange> secrets;
    public ClusterKits kits;
    public Drills drills;
    public Preflights preflights;
    public Reconfiguration reconfiguration;
    public int formatLevel;
    public PlacementPolicies policies;

    public @Nullable ClusterStore store;

    @Nullable
    public Fencing fencing;

    /** The hierarchies that are settled after this command. */
    public Scope scope = Scope.ALL;

    /** Resources that an operator has just asked for. If they cannot be placed, an event says so every time. */
    public final SortedSet<Tag> asked = new TreeSet<>();

    /** Nodes that do not run, as confirmed by an operator or a fence device. */
    public final SortedSet<NodeId> surelyOff = new TreeSet<>();

    /** Nodes whose guard has reported the end of all releases. */
    public final SortedSet<NodeId> released = new TreeSet<>();

    /** Hierarchies for which the time of their {@link Countdown} is over. */
    final SortedSet<Tag> due = new TreeSet<>();

    /** The countdowns that go on after this command. */
    public final SortedMap<Tag, Countdown> countdowns = new TreeMap<>();

    /** The administrator whose command is being applied; empty for commands of nodes, and for what follows from a command. */
    public String askedBy = "";

    private final List<ClusterEvent> events = new ArrayList<>();

    /** The events that the state keeps, with the first {@link #eventsInNewest} of this command: the state is asked for often. */
    private List<ClusterEvent> newest;

    private int eventsInNewest;

    public ClusterTransaction(ClusterState before, long index, long atMillis, Set<Safeguard> safeguards) {
        this.before = before;
        this.safeguards = safeguards;
        this.index = index;
        this.atMillis = atMillis;
        cluster = before.cluster();
        timing = before.timing();
        epoch = before.epoch();
        votersVersion = before.votersVersion();
        votersConfirmed = new TreeSet<>(before.votersConfirmed());
        nodes = new TreeMap<>(before.nodes());
        resources = PersistentMap.copyOf(before.resources());
        dependencies = DependencyGraph.of(before.dependencies());
        placements = PersistentMap.copyOf(before.placements());
        states = PersistentMap.copyOf(before.states());
        data = PersistentMap.copyOf(before.data());
        replication = PersistentMap.copyOf(before.replication());
        lastOwners = PersistentMap.copyOf(before.lastOwners());
        marks = PersistentMap.copyOf(before.marks());
        secrets = PersistentMap.copyOf(before.secrets());
        kits = before.kits();
        drills = before.drills();
        preflights = before.preflights();
        store = before.store();
        fencing = before.fencing();
        reconfiguration = before.reconfiguration();
        formatLevel = before.formatLevel();
        policies = before.policies();
        newest = before.events();
    }

    /** Like {@link ClusterState#has}, with the changes so far. */
    public boolean has(Feature feature) {
        return feature.existsAt(formatLevel);
    }

    /** The state with all changes so far. */
    public ClusterState state() {
        return before.with()
                .cluster(cluster)
                .timing(timing)
                .index(index)
                .epoch(epoch)
                .votersVersion(votersVersion)
                .votersConfirmed(votersConfirmed)
                .nodes(nodes)
                .resources(resources)
                .dependencies(dependencies)
                .placements(placements)
                .states(states)
                .kits(kits)
                .preflights(preflights)
                .reconfiguration(reconfiguration)
                .policies(policies)
                .events(newestEvents())
                .store(store)
                .formatLevel(formatLevel)
                .fencing(fencing)
                .data(data)
                .replication(replication)
                .lastOwners(lastOwners)
                .drills(drills)
                .marks(marks)
                .secrets(secrets)
                .build();
    }

    /** The number of voters that form a majority now. */
    public int majority() {
        return ClusterState.majority(nodes.size(), store);
    }

    private List<ClusterEvent> newestEvents() {
        if (eventsInNewest < events.size()) {
            var all = new ArrayList<>(newest);
            all.addAll(events.subList(eventsInNewest, events.size()));
            // by the state before, so that the result does not depend on when the state is asked for
            newest = before.has(Feature.NODE_EVENTS_OUTLAST)
                    ? Retention.newest(all, ClusterState.EVENTS_KEPT, before)
                    : List.copyOf(all.subList(Math.max(0, all.size() - ClusterState.EVENTS_KEPT), all.size()));
            eventsInNewest = events.size();
        }
        return newest;
    }

    public boolean keeps(Safeguard safeguard) {
        return safeguards.contains(safeguard);
    }

    public List<ClusterEvent> events() {
        return events;
    }

    public ClusterNode node(NodeId id) {
        var found = nodes.get(id);
        if (found == null) {
            throw new IllegalStateException("no such node: " + id);
        }
        return found;
    }

    public void node(ClusterNode next) {
        nodes.put(next.id(), next);
    }

    public void resource(Resource next) {
        resources = resources.with(next.tag(), next);
    }

    public void depend(Dependency dependency) {
        dependencies = dependencies.with(dependency);
    }

    /** Removes the dependency; false when there is none. */
    public boolean maybeUndepend(Dependency dependency) {
        var was = dependencies.contains(dependency);
        dependencies = dependencies.without(dependency);
        return was;
    }

    public Placement placement(Hierarchy hierarchy) {
        return placements.getOrDefault(hierarchy.key(), Placement.NONE);
    }

    public void placement(Hierarchy hierarchy, Placement next) {
        placements = placements.with(hierarchy.key(), next);
    }

    public void placement(Hierarchy hierarchy, UnaryOperator<Placement> change) {
        placement(hierarchy, change.apply(placement(hierarchy)));
    }

    public Replication replicationOf(Tag tag) {
        return replication.getOrDefault(tag, Replication.NONE);
    }

    public void replication(Tag tag, Replication next) {
        replication = next.equals(Replication.NONE) ? replication.without(tag) : replication.with(tag, next);
    }

    public void status(Tag tag, NodeId node, ResourceState state, String note) {
        status(tag, node, state, Message.dynamic(note), atMillis);
    }

    public void status(Tag tag, NodeId node, ResourceState state, Message note, long sinceMillis) {
        states = states.with(
                tag,
                SortedMaps.with(
                        states.getOrDefault(tag, new TreeMap<>()),
                        node,
                        new ResourceStatus(state, note, epoch, sinceMillis)));
    }

    /** Forgets what the node has reported about resources, except about those that it has left running. */
    public void forgetStatuses(NodeId node) {
        var state = state();
        for (var tag : state.states().keySet()) {
            if (!state.placementOf(tag).isUnprotectedOn(node)) {
                states = states.with(tag, SortedMaps.without(states.getOrDefault(tag, new TreeMap<>()), node));
            }
        }
    }

    public void info(Object subject, MessageId id, @Nullable Object... values) {
        addEvent(Severity.INFO, subject, Message.of(id, values));
    }

    public void warning(Object subject, MessageId id, @Nullable Object... values) {
        addEvent(Severity.WARNING, subject, Message.of(id, values));
    }

    public void error(Object subject, MessageId id, @Nullable Object... values) {
        addEvent(Severity.ERROR, subject, Message.of(id, values));
    }

    public void addEvent(Severity severity, Object subject, Message message) {
        var kept = has(Feature.STATE_LIMITS) ? StoredText.shortened(message, ReportLimits.LONGEST_TEXT) : message;
        events.add(new ClusterEvent(index, atMillis, severity, subject.toString(), kept, askedBy));
    }
}

package io.genericark.core.state;

import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.drill.Drills;
import io.genericark.core.kit.ClusterKits;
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
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.resource.Tracking;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Everything the cluster has agreed on. An immutable value: equal on all nodes at equal {@code index}.
 *
 * @param cluster the cluster's name; empty until {@code Command.Form} is applied
 * @param index the log index of the last command applied
 * @param epoch the last epoch given to any hierarchy
 * @param votersVersion grows with every change of the voter set
 * @param votersConfirmed the voters that have confirmed {@code votersVersion}
 * @param placements by the least tag of each hierarchy, see {@link Hierarchies}
 * @param states what each node last reported about each resource
 * @param kits the kits that nodes have, and those that they must have
 * @param preflights problems that nodes found and that a restore there would have
 * @param reconfiguration what operators have changed about the cluster itself
 * @param policies where hierarchies may run and move by themselves, in addition to priorities
 * @param events the newest last; at most {@link #EVENTS_KEPT}, which {@link Retention} chooses
 * @param store the third voter of two nodes; null in a cluster without one
 * @param formatLevel every node reads a log and snapshots of this level; nothing newer is written
 * @param fencing how lost nodes are shut down; null when they are not
 * @param lineage tells this history from one that has diverged
 * @param data the copies of each resource whose kit replicates its data by itself
 * @param replication the resources that have a replication policy
 * @param lastOwners where each resource was last in service
 * @param drills those that are scheduled, run, or have ended lately
 * @param marks of the resources that start only on the data that their last owner wrote
 * @param secrets those that operators have set or deleted on all nodes, by name
 */
@RecordBuilder
public record ClusterState(
        String cluster,
        Timing timing,
        long index,
        long epoch,
        long votersVersion,
        SortedSet<NodeId> votersConfirmed,
        SortedMap<NodeId, ClusterNode> nodes,
        SortedMap<Tag, Resource> resources,
        SortedSet<Dependency> dependencies,
        SortedMap<Tag, Placement> placements,
        SortedMap<Tag, SortedMap<NodeId, ResourceStatus>> states,
        ClusterKits kits,
        Preflights preflights,
        Reconfiguration reconfiguration,
        PlacementPolicies policies,
        List<ClusterEvent> events,
        @Nullable ClusterStore store,
        int formatLevel,
        @Nullable Fencing fencing,
        Lineage lineage,
        SortedMap<Tag, DataCopies> data,
        SortedMap<Tag, Replication> replication,
        SortedMap<Tag, LastOwner> lastOwners,
        Drills drills,
        SortedMap<Tag, DataMark> marks,
        SortedMap<String, SecretChange> secrets)
        implements ClusterStateBuilder.With {

    /** The state keeps this many events; older ones are in the nodes' logs. */
    public static final int EVENTS_KEPT = 256;

    /** The level of nodes and clusters that do not name one. */
    public static final int FIRST_FORMAT_LEVEL = 4;

    public static final ClusterState EMPTY = new ClusterState(
            "",
            Timing.DEFAULT,
            0,
            0,
            0,
            new TreeSet<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeSet<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            ClusterKits.NONE,
            Preflights.NONE,
            Reconfiguration.NONE,
            PlacementPolicies.NONE,
            List.of(),
            null,
            FIRST_FORMAT_LEVEL,
            null,
            Lineage.NONE,
            new TreeMap<>(),
            new TreeMap<>(),
            new TreeMap<>(),
            Drills.NONE,
            new TreeMap<>(),
            new TreeMap<>());

    public ClusterState {
        votersConfirmed = Collections.unmodifiableSortedSet(new TreeSet<>(votersConfirmed));
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        resources = PersistentMap.copyOf(resources);
        dependencies = DependencyGraph.of(dependencies);
        placements = PersistentMap.copyOf(placements);
        states = PersistentMap.copyOf(states);
        events = List.copyOf(events);
        data = PersistentMap.copyOf(data);
        replication = PersistentMap.copyOf(replication);
        lastOwners = PersistentMap.copyOf(lastOwners);
        marks = PersistentMap.copyOf(marks);
        secrets = PersistentMap.copyOf(secrets);
    }

    /** Whether the cluster follows this rule yet. */
    public boolean has(Feature feature) {
        return feature.existsAt(formatLevel);
    }

    /** True while an operator has stopped all services. */
    public boolean isStopped() {
        return reconfiguration.stopped();
    }

    public boolean isFormed() {
        return !cluster.isEmpty();
    }

    /** Every configured node votes, witnesses too. The {@link #store} votes in addition to them. */
    public SortedSet<NodeId> voters() {
        return Collections.unmodifiableSortedSet(new TreeSet<>(nodes.keySet()));
    }

    /** The number of voters that form a majority. */
    public int majority() {
        return majority(nodes.size(), store);
    }

    /** True when all voters but one are a majority. */
    public boolean hasSpareVoter() {
        return nodes.size() + (store == null ? 0 : 1) > majority();
    }

    public static int majority(int nodes, @Nullable ClusterStore store) {
        return (store == null ? nodes : nodes + 1) / 2 + 1;
    }

    /** The state for views: without the contents of pushed files, which may be long. */
    public ClusterState withoutContents() {
        return withKits(kits.withoutContents());
    }

    /** True when the states differ at most in their progress in the log, in drills, and in the maps that {@link Scope#ofChanges} compares. */
    boolean sharesAllButHierarchiesWith(ClusterState other) {
        return other.equals(with().index(other.index)
                .epoch(other.epoch)
                .placements(other.placements)
                .states(other.states)
                .kits(kits.withServed(other.kits.served()))
                .events(other.events)
                .lineage(other.lineage)
                .data(other.data)
                .replication(other.replication)
                .lastOwners(other.lastOwners)
                .drills(other.drills)
                .marks(other.marks)
                .build());
    }

    /** What a voter's promises cover. While a change of timing is not confirmed, this is more than {@link #timing}. */
    public Timing promisedTiming() {
        return reconfiguration.promised(timing);
    }

    /** What guards and kits may use. While a change of timing is not confirmed, this is less than {@link #timing}. */
    public Timing allowedTiming() {
        return reconfiguration.allowed(timing);
    }

    /** What the node on which the resource was last in service has observed about it. */
    public Tracking trackingOf(Tag tag) {
        var last = lastOwners.get(tag);
        return last == null ? Tracking.UNKNOWN : last.tracking();
    }

    /** A node that is known to exist, such as the owner of a hierarchy. */
    public ClusterNode node(NodeId id) {
        return Objects.requireNonNull(nodes.get(id));
    }

    /** The placement of the hierarchy that the resource belongs to, or that has this name. */
    public Placement placementOf(Tag tag) {
        return placements.getOrDefault(DependencyGraph.of(dependencies).key(member(tag)), Placement.NONE);
    }

    /** Whether this is the tag of a resource or the name of a service. */
    public boolean knows(Tag tag) {
        return resources.containsKey(member(tag));
    }

    /** Whether this is the name of a service, and no tag. It then stands for all resources of that service. */
    public boolean isServiceName(Tag tag) {
        return !member(tag).equals(tag);
    }

    /** The tag itself; for the name of a service, one of its resources. */
    Tag member(Tag tag) {
        var names = policies.rules().names();
        if (!names.isEmpty() && !resources.containsKey(tag)) {
            for (var each : names.entrySet()) {
                if (each.getValue().equals(tag)) {
                    return each.getKey();
                }
            }
        }
        return tag;
    }

    /** True when the operator wants any of these resources in service. */
    public boolean anyWanted(Hierarchy hierarchy) {
        return hierarchy.isAnyWanted(resources);
    }

    public ResourceStatus statusOf(Tag tag, NodeId node) {
        return states.getOrDefault(tag, Collections.emptySortedMap()).getOrDefault(node, ResourceStatus.OUT);
    }

    public DataCopies dataOf(Tag tag) {
        return data.getOrDefault(tag, DataCopies.NONE);
    }

    public Replication replicationOf(Tag tag) {
        return replication.getOrDefault(tag, Replication.NONE);
    }

    /** True when exactly this incarnation of the node has joined and has neither left nor been lost. */
    public boolean isCurrent(NodeId node, long incarnation) {
        var known = nodes.get(node);
        return known != null && known.isCurrent(incarnation);
    }
}

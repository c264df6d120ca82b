package io.genericark.core.placement;

import io.genericark.core.NodeId;
import io.genericark.core.PersistentMap;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What administrators have defined about where hierarchies run, in addition to priorities.
 *
 * @param sites the site of each node; a node that is missing here has none
 * @param failover the policy of each resource; one that is missing here has {@link FailoverPolicy#DEFAULT}
 * @param colocations beside what each resource may run; one that is missing here has {@link Colocation#ANY}
 * @param names the name of each service, by its key; one that is missing here is named after its top resource
 */
@RecordBuilder
public record PlacementRules(
        SortedMap<NodeId, String> sites,
        SortedMap<Tag, FailoverPolicy> failover,
        SortedMap<Tag, Colocation> colocations,
        SortedMap<Tag, Tag> names)
        implements PlacementRulesBuilder.With {
    public static final PlacementRules NONE =
            new PlacementRules(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

    public PlacementRules {
        sites = Collections.unmodifiableSortedMap(new TreeMap<>(sites));
        failover = Collections.unmodifiableSortedMap(new TreeMap<>(failover));
        colocations = Collections.unmodifiableSortedMap(new TreeMap<>(colocations));
        names = PersistentMap.copyOf(names);
    }

    /** The site of a node; empty when it has none. */
    public String siteOf(NodeId node) {
        return sites.getOrDefault(node, "");
    }

    public FailoverPolicy failoverOf(Tag tag) {
        return failover.getOrDefault(tag, FailoverPolicy.DEFAULT);
    }

    public Colocation colocationOf(Tag tag) {
        return colocations.getOrDefault(tag, Colocation.ANY);
    }

    /** Puts the node in this site; empty for none. */
    public PlacementRules with(NodeId node, String site) {
        return withSites(site.isEmpty() ? SortedMaps.without(sites, node) : SortedMaps.with(sites, node, site));
    }

    public PlacementRules with(Tag tag, FailoverPolicy policy) {
        return withFailover(
                policy.equals(FailoverPolicy.DEFAULT)
                        ? SortedMaps.without(failover, tag)
                        : SortedMaps.with(failover, tag, policy));
    }

    public PlacementRules with(Tag tag, Colocation colocation) {
        return withColocations(
                colocation.equals(Colocation.ANY)
                        ? SortedMaps.without(colocations, tag)
                        : SortedMaps.with(colocations, tag, colocation));
    }

    /** Gives the service a name. */
    public PlacementRules with(Hierarchy service, Tag name) {
        var all = PersistentMap.copyOf(names);
        return withNames(name.equals(service.top()) ? all.without(service.key()) : all.with(service.key(), name));
    }

    /** Returns only the rules that no request of an operator overrides. */
    public PlacementRules strict() {
        return new PlacementRules(new TreeMap<>(), new TreeMap<>(), colocations, names);
    }

    /** Drops the rules about nodes and resources that the cluster no longer has. */
    public PlacementRules among(Set<NodeId> nodes, Set<Tag> resources) {
        var existing = new TreeMap<>(sites);
        existing.keySet().retainAll(nodes);
        var known = new TreeMap<>(failover);
        known.keySet().retainAll(resources);
        var together = new TreeMap<>(colocations);
        together.keySet().retainAll(resources);
        together.replaceAll((tag, colocation) -> colocation.among(resources));
        together.values().removeIf(Colocation.ANY::equals);
        var named = new TreeMap<>(names);
        var isStale = named.keySet().retainAll(resources);
        return new PlacementRules(existing, known, together, isStale ? named : names);
    }
}

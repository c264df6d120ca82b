package io.genericark.shell.view;

import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Timing;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.FencingSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The AWS regions of the nodes, as far as they are known, and what is wrong with such a cluster. Pure. */
public record NodeRegions(Map<NodeId, String> regions) {
    private static final Pattern REGION =
            Pattern.compile("[a-z]{2,4}(-[a-z]+)?-(north|south|east|west|central)[a-z]*-[0-9]+");

    public NodeRegions {
        regions = Map.copyOf(regions);
    }

    /**
     * The regions that the definition declares: sites that are named after a region, and those in which {@code ec2-fencing}
     * stops the nodes.
     */
    public static NodeRegions declared(Map<NodeId, String> sites, @Nullable FencingSettings fencing) {
        var regions = new TreeMap<>(sites);
        if (fencing != null && KitCompatibility.baseName(fencing.kit()).equals("ec2-fencing")) {
            fencing.nodeParameters()
                    .keySet()
                    .forEach(node -> Optional.ofNullable(
                                    fencing.parametersFor(node).get("region"))
                            .filter(REGION.asMatchPredicate())
                            .ifPresent(region -> regions.put(node, region)));
        }
        regions.values().removeIf(REGION.asMatchPredicate().negate());
        return new NodeRegions(regions);
    }

    /** Adds where a kit has seen the nodes' network interfaces. */
    public NodeRegions with(Topology observed) {
        var all = new TreeMap<>(regions);
        observed.enis()
                .forEach(eni -> eni.node()
                        .filter(name -> !name.isBlank() && !name.equals(Eni.UNNAMED))
                        .ifPresent(name -> all.put(new NodeId(name), eni.place().region())));
        return new NodeRegions(all);
    }

    /** A copy with only these members, which drops removed nodes and those of other clusters. */
    public NodeRegions only(Collection<NodeId> members) {
        var kept = new TreeMap<>(regions);
        kept.keySet().retainAll(members);
        return new NodeRegions(kept);
    }

    public boolean areSeveral() {
        return new TreeSet<>(regions.values()).size() > 1;
    }

    /** Warns of a lease that is too short for the distance. */
    public Optional<ProblemRow> timing(String cluster, Timing timing, String next) {
        return areSeveral() && timing.leaseMillis() < Timing.WAN.leaseMillis()
                ? Optional.of(new ProblemRow(
                        Severity.WARNING,
                        cluster,
                        Message.of(
                                MessageId.TIMING_FOR_ONE_REGION,
                                timing.leaseMillis(),
                                String.join(", ", new TreeSet<>(regions.values()))),
                        Message.unstructured(next)))
                : Optional.empty();
    }

    /**
     * Warns of each region without which no majority is left. A voter in an unknown region is assumed to be elsewhere.
     *
     * @param voters how many there are, with the store
     */
    public List<ProblemRow> majority(String cluster, int voters, Optional<String> regionOfStore) {
        SortedMap<String, Integer> votes = new TreeMap<>();
        regions.values().forEach(region -> votes.merge(region, 1, Integer::sum));
        regionOfStore.ifPresent(region -> votes.merge(region, 1, Integer::sum));
        var rows = new ArrayList<ProblemRow>();
        votes.forEach((region, there) -> {
            if (areSeveral() && 2 * there >= voters) {
                rows.add(new ProblemRow(
                        Severity.WARNING,
                        cluster,
                        Message.of(MessageId.REGION_HOLDS_MAJORITY, region, there, voters),
                        Message.of("put a witness, or the store of two nodes, into a third region")));
            }
        });
        return rows;
    }
}

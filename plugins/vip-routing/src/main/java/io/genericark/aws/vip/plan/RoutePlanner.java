package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.RouteChoice.Basis;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the tables that can route a VIP to the active node, with their targets and the order of writing. Pure.
 *
 * <p>Works from the node outwards, one hop at a time: a table is settled once every table that its target may send a packet to is
 * settled. So the next tables always have a lower stage. Written in the order of their stages, tables only point to tables that
 * already reach the node, so no loop can arise, whatever the old routes were. Tables that may not be written take part with their
 * current routes. A path passes a third VPC only to pass its firewall.
 *
 * <p>A table's target is that of the node's own address. Only if that does not reach the node, and {@link RoutingRules} allow it, the
 * table takes the shortest path; ties are broken by id. No new target skips a firewall that the node's own address passes, and a table
 * that is isolated from the node gets none.
 *
 * <p>A VPC's table that may choose keeps its transit gateway, however long the path from there, unless another one serves more of its
 * zones.
 */
final class RoutePlanner {
    private final TopologyIndex index;
    private final Eni owner;
    private final CidrBlock vip;
    private final RoutingRules rules;
    private final Function<TableId, Access> access;
    private final Hops hops;
    private final Map<TableId, RouteChoice> choices = new LinkedHashMap<>();
    private final Map<TableId, Options> options = new HashMap<>();
    private int stage;

    /** What may be done to a table's route for the VIP. */
    enum Access {
        KEEP,
        REPLACE,
        CREATE
    }

    /** The targets that a table may get: at once, and only when no table can be settled with a preferred one. */
    private record Options(List<NextHop> preferred, List<NextHop> others, List<NextHop> current) {
        boolean isFixed() {
            return preferred.isEmpty() && others.isEmpty();
        }
    }

    private RoutePlanner(
            TopologyIndex index,
            Eni owner,
            CidrBlock vip,
            RoutingRules rules,
            Function<TableId, Access> access,
            Hops hops) {
        this.index = index;
        this.owner = owner;
        this.vip = vip;
        this.rules = rules;
        this.access = access;
        this.hops = hops;
    }

    /** The tables that reach the node, in the order of their stages. */
    static Map<TableId, RouteChoice> of(
            TopologyIndex index,
            Eni owner,
            CidrBlock vip,
            RoutingRules rules,
            Function<TableId, Access> access,
            Hops.Unseen unseen) {
        return new RoutePlanner(index, owner, vip, rules, access, new Hops(index, owner, unseen)).find();
    }

    private Map<TableId, RouteChoice> find() {
        Map<Boolean, List<TableId>> byIsClient =
                index.tables().stream().collect(Collectors.partitioningBy(this::isClient));
        settle(byIsClient.getOrDefault(false, List.of()));
        settle(byIsClient.getOrDefault(true, List.of()));
        return choices;
    }

    private boolean isClient(TableId table) {
        return index.routeTable(table)
                .filter(it -> !it.vpc().equals(owner.vpc()) && !rules.isInspectionVpc(it.vpc()))
                .isPresent();
    }

    private Options options(TableId table) {
        List<NextHop> current = hops.current(table, vip);
        Access allowed = access.apply(table);
        if (allowed == Access.KEEP || rules.isIsolated(table)) {
            return new Options(List.of(), List.of(), current);
        }
        DesignedPaths.Path path = rules.designed(table);
        List<NextHop> designed = path.nextHop().stream().toList();
        if (!rules.mayDeviate(table) || (allowed == Access.CREATE && !rules.isFlat() && !rules.isNamed(table))) {
            return new Options(designed, List.of(), current);
        }
        return path.end() == DesignedPaths.End.ARRIVES && !isClient(table)
                ? new Options(designed, hops.nextHops(table), current)
                : new Options(hops.nextHops(table), List.of(), current);
    }

    private void settle(List<TableId> tables) {
        tables.forEach(table -> options.put(table, options(table)));
        while (settleStage(tables, this::preferred) || settleStage(tables, this::lastResort)) {
            stage++;
        }
    }

    /** Settles the tables of the next stage, using only earlier stages; false if there are none. */
    private boolean settleStage(List<TableId> tables, BiFunction<TableId, Options, Optional<RouteChoice>> choose) {
        Map<TableId, RouteChoice> found = new LinkedHashMap<>();
        for (TableId table : tables) {
            if (!choices.containsKey(table)) {
                choose.apply(table, Objects.requireNonNull(options.get(table)))
                        .ifPresent(choice -> found.put(table, choice));
            }
        }
        choices.putAll(found);
        return !found.isEmpty();
    }

    private Optional<RouteChoice> preferred(TableId table, Options its) {
        return its.isFixed() ? together(table, its.current(), Basis.KEPT) : best(table, its.preferred(), its.current());
    }

    private Optional<RouteChoice> lastResort(TableId table, Options its) {
        return best(table, its.others(), its.current()).or(() -> together(table, its.current(), Basis.KEPT));
    }

    private Optional<RouteChoice> best(TableId id, List<NextHop> candidates, List<NextHop> current) {
        DesignedPaths.Path designed = rules.designed(id);
        Stream<RouteChoice> possible = candidates.stream()
                .flatMap(nextHop -> together(id, List.of(nextHop), Basis.CHOSEN).stream())
                .filter(choice -> choice.firewalls().containsAll(designed.firewalls()));
        Optional<RouteTable> ofVpc = index.routeTable(id);
        if (ofVpc.isEmpty()) {
            return possible.findFirst();
        }
        return possible.min(Comparator.<RouteChoice>comparingInt(
                        choice -> hops.unserved(ofVpc.get(), choice.nextHops()).size())
                .thenComparing(choice -> !current.equals(choice.nextHops()))
                .thenComparing(choice ->
                        !designed.nextHop().equals(Optional.of(choice.nextHops().getFirst())))
                .thenComparingInt(this::distance));
    }

    /** The choice that uses all these targets. A packet may take any of them, so it is empty unless all reach the node. */
    private Optional<RouteChoice> together(TableId table, List<NextHop> all, Basis basis) {
        Set<TableId> next = new LinkedHashSet<>();
        List<Set<String>> firewalls = new ArrayList<>();
        for (NextHop nextHop : all) {
            Optional<List<TableId>> hop = hops.next(table, nextHop, vip);
            if (hop.isEmpty() || !hop.get().stream().allMatch(this::leadsOn)) {
                return Optional.empty();
            }
            next.addAll(hop.get());
            Set<String> passed =
                    common(settled(hop.get()).map(RouteChoice::firewalls).toList());
            hops.firewall(table, nextHop).ifPresent(passed::add);
            firewalls.add(passed);
        }
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new RouteChoice(all, basis, List.copyOf(next), common(firewalls), stage));
    }

    private static Set<String> common(List<Set<String>> sets) {
        Set<String> common = new HashSet<>(sets.isEmpty() ? Set.of() : sets.getFirst());
        sets.forEach(common::retainAll);
        return common;
    }

    /** Whether a table leads on to the node. A packet that has entered the node's VPC must stay there, not go on to another gateway. */
    private boolean leadsOn(TableId table) {
        RouteChoice choice = choices.get(table);
        return choice != null
                && (!hops.isOfOwner(table) || choice.nextHops().stream().noneMatch(NextHop.ToTgw.class::isInstance));
    }

    private int distance(RouteChoice choice) {
        return settled(choice.next()).mapToInt(RouteChoice::stage).max().orElse(0);
    }

    private Stream<RouteChoice> settled(List<TableId> tables) {
        return tables.stream().flatMap(table -> Stream.ofNullable(choices.get(table)));
    }
}

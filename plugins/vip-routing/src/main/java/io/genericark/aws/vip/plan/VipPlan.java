package io.genericark.aws.vip.plan;

import io.genericark.aws.Change.Necessity;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The plan for one VIP. Pure. */
final class VipPlan {

    private final Scope scope;
    private final TopologyIndex index;
    private final Eni owner;
    private final CidrBlock vip;
    private final Map<TableId, ExistingRoute> existing = new LinkedHashMap<>();
    private final RoutingRules rules;
    /** Tables in which a new route would let in the packets of an isolated network, with the tables of those networks. */
    private final Map<TableId, List<TableId>> shared = new HashMap<>();

    private final Map<TableId, RouteChoice> choices;
    private final List<VipChange> changes = new ArrayList<>();

    private VipPlan(PlanRequest wanted, TopologyIndex index, Eni owner, CidrBlock vip) {
        this.scope = wanted.scope();
        this.index = index;
        this.owner = owner;
        this.vip = vip;
        RouteOwnership all = new RouteOwnership(index, vip, scope.direct().isPresent() ? wanted.vips() : List.of(vip));
        index.tables()
                .forEach(table -> existing.put(
                        table, scope.direct().isPresent() ? toInterfaceOnly(all.of(table)) : all.of(table)));
        rules = new RoutingRules(index, owner, vip, scope);
        Map<TableId, RouteChoice> found;
        do {
            found = ways(Hops.Unseen.LOST);
        } while (scope.direct().isEmpty() && addShared(found));
        choices = found;
        Set<TableId> changed = new LinkedHashSet<>();
        choices.forEach((table, choice) -> change(table, choice).ifPresent(nextHop -> changed.add(table)));
        // the routes to a deleted node go last: without them, the next plan would take the others for foreign
        List<TableId> inherited =
                changed.stream().filter(all::dependsOnDeletedNode).toList();
        int last = choices.values().stream().mapToInt(RouteChoice::stage).max().orElse(0) + 1;
        choices.forEach((table, choice) -> {
            if (changed.contains(table)) {
                Set<TableId> after = new LinkedHashSet<>();
                addOnwards(choice, changed, after);
                boolean isEvidence = index.routesToDeletedNode(table, vip)
                        && !index.isTableOf(table, owner.vpc())
                        && choices.values().stream()
                                .noneMatch(other -> other.next().contains(table));
                if (isEvidence
                        && index.mayLackTables()
                        && !index.hasNode(index.routeTable(table).orElseThrow().vpc())) {
                    return; // an unread table may need it, too
                }
                int stage = isEvidence && after.addAll(inherited) ? last : choice.stage();
                changes.add(change(table, choice, stage, after));
            }
        });
    }

    /**
     * Rewrites of the chosen routes that are already right. While all nodes are in one VPC, a move changes only its tables;
     * other VPCs keep their gateway.
     */
    Stream<VipChange> rewrites() {
        boolean apart = !index.topology().unread().isEmpty()
                || index.topology().enis().stream()
                        .anyMatch(eni -> eni.node().isPresent() && !eni.vpc().equals(owner.vpc()));
        return choices.entrySet().stream()
                .filter(it -> it.getValue().basis() == RouteChoice.Basis.CHOSEN
                        && change(it.getKey(), it.getValue()).isEmpty())
                .filter(it -> index.routeTable(it.getKey())
                        .map(table -> index.hasNode(table.vpc()))
                        .orElse(apart))
                .map(it -> change(it.getKey(), it.getValue(), it.getValue().stage(), Set.of()));
    }

    /** Adds the tables whose new route would also serve a table that has only a wider route, and no such path to the node's own address. */
    private boolean addShared(Map<TableId, RouteChoice> found) {
        int before = shared.size();
        found.forEach((table, choice) -> {
            if (choice.basis() == RouteChoice.Basis.KEPT
                    && existing(table) instanceof ExistingRoute.None
                    && isInUse(table)
                    && !rules.isEntitled(table, choice)) {
                withhold(
                        table,
                        found,
                        next -> Objects.requireNonNull(found.get(next)).next());
            }
        });
        if (scope.missing() == Missing.CREATE) {
            addSharedByUnplannedPaths(found);
        }
        return shared.size() > before;
    }

    /**
     * An isolated network may also take a path that no plan would choose: through a NAT gateway, or a VPC that sends packets back.
     * Where it meets a route for the VIP, it is let in already, and a failover must not depend on keeping it out.
     */
    private void addSharedByUnplannedPaths(Map<TableId, RouteChoice> found) {
        AddressTrace present = AddressTrace.throughNat(index, owner, vip);
        Isolation isolation = rules.isolation();
        isolation.isolated().stream()
                .filter(table -> !found.containsKey(table) && isolation.isCutOff(table))
                .forEach(table -> withhold(
                        table,
                        found,
                        next -> existing(next) instanceof ExistingRoute.None ? present.next(next) : List.of()));
    }

    /** Withholds the first new route on each path from a table. */
    private void withhold(TableId from, Map<TableId, RouteChoice> found, Function<TableId, List<TableId>> next) {
        Deque<TableId> open = new ArrayDeque<>(next.apply(from));
        Set<TableId> seen = new HashSet<>();
        while (!open.isEmpty()) {
            TableId table = open.remove();
            if (!seen.add(table)) {
                continue;
            }
            if (getsNewRoute(table, found)) {
                shared.computeIfAbsent(table, _ -> new ArrayList<>()).add(from);
            } else {
                open.addAll(next.apply(table));
            }
        }
    }

    private boolean getsNewRoute(TableId table, Map<TableId, RouteChoice> found) {
        RouteChoice choice = found.get(table);
        return choice != null
                && choice.basis() == RouteChoice.Basis.CHOSEN
                && existing(table) instanceof ExistingRoute.None
                && !rules.isNamed(table);
    }

    boolean isInUse(TableId id) {
        return index.routeTable(id)
                .map(table -> !index.subnetsOf(table).isEmpty())
                .or(() -> index.tgwTable(id).map(table -> !table.associations().isEmpty()))
                .orElse(false);
    }

    private static ExistingRoute toInterfaceOnly(ExistingRoute route) {
        return route instanceof ExistingRoute.Ours ours && !(ours.nextHop() instanceof NextHop.ToEni)
                ? new ExistingRoute.Kept(
                        PlanFinding.Kind.FOREIGN, "sends " + ours.destination() + " to " + ours.shown())
                : route;
    }

    static VipPlan of(PlanRequest wanted, TopologyIndex index, Eni owner, CidrBlock vip) {
        return new VipPlan(wanted, index, owner, vip);
    }

    List<VipChange> changes() {
        return changes;
    }

    List<PlanFinding> findings() {
        return new Findings(this).all();
    }

    /** Whether any table of the owner's VPC routes the VIP to it. */
    boolean arrives() {
        return index.tablesOf(owner.vpc()).stream().anyMatch(table -> choices.containsKey(table.id()));
    }

    TopologyIndex index() {
        return index;
    }

    Eni owner() {
        return owner;
    }

    CidrBlock vip() {
        return vip;
    }

    Scope scope() {
        return scope;
    }

    Map<TableId, ExistingRoute> existing() {
        return existing;
    }

    Map<TableId, RouteChoice> choices() {
        return choices;
    }

    /** The tables that reach the owner, with this assumption about places that could not be read. */
    Map<TableId, RouteChoice> ways(Hops.Unseen unseen) {
        return RoutePlanner.of(index, owner, vip, rules, this::access, unseen);
    }

    private RoutePlanner.Access access(TableId table) {
        if (!isWritable(table)) {
            return RoutePlanner.Access.KEEP;
        }
        return existing(table) instanceof ExistingRoute.None ? RoutePlanner.Access.CREATE : RoutePlanner.Access.REPLACE;
    }

    RoutingRules rules() {
        return rules;
    }

    /** Whether create-missing gives a table a route. */
    boolean mayCreate(TableId table) {
        return rules.mayCreate(table) && !shared.containsKey(table);
    }

    /** The tables whose packets a new route in this one would let in, although they must stay out. */
    List<TableId> admittedBy(TableId table) {
        return shared.getOrDefault(table, List.of());
    }

    boolean isInScope(TableId table) {
        return index.placeOf(table).filter(place -> scope.has(table, place)).isPresent();
    }

    /** Whether the plan may write a table. A gateway's table cannot have a route to a transit gateway, and gets no new route. */
    boolean isWritable(TableId id) {
        if (!isInScope(id)) {
            return false;
        }
        boolean ofGateway = index.routeTable(id)
                .filter(table -> table.use() == RouteTable.Use.GATEWAY)
                .isPresent();
        return switch (existing(id)) {
            case ExistingRoute.Ours _ -> !ofGateway || index.isTableOf(id, owner.vpc());
            case ExistingRoute.None _ -> !ofGateway && scope.missing() == Missing.CREATE && mayCreate(id);
            case ExistingRoute.Kept _ -> false;
        };
    }

    private ExistingRoute existing(TableId table) {
        return existing.getOrDefault(table, new ExistingRoute.None());
    }

    private Optional<NextHop> change(TableId table, RouteChoice choice) {
        NextHop nextHop = choice.nextHops().getFirst();
        boolean open = choice.basis() == RouteChoice.Basis.CHOSEN
                && !(existing(table) instanceof ExistingRoute.Ours ours && ours.isTo(nextHop));
        return open ? Optional.of(nextHop) : Optional.empty();
    }

    private RouteChange change(TableId table, RouteChoice choice, int stage, Set<TableId> onwards) {
        NextHop to = choice.nextHops().getFirst();
        Optional<ExistingRoute.Ours> ours = ours(table);
        Place place = placeOf(table);

        boolean here = isAtHome(place) && onwards.stream().allMatch(next -> isAtHome(placeOf(next)));
        return new RouteChange(
                place,
                table,
                destination(table),
                ours.map(ExistingRoute.Ours::shown),
                to,
                stage,
                here ? Necessity.NEEDED : Necessity.DEFERRABLE,
                onwards.stream()
                        .map(next -> RouteChange.target(placeOf(next), next, destination(next)))
                        .toList(),
                change(table, choice).isEmpty()
                        ? VipChange.REWRITE
                        : new ChangeReason(index, owner).of(table, vip, ours.map(ExistingRoute.Ours::shown), choice));
    }

    /** The changed tables that packets reach next, skipping tables that are correct already. */
    private void addOnwards(RouteChoice choice, Set<TableId> changed, Set<TableId> onwards) {
        for (TableId next : choice.next()) {
            if (changed.contains(next)) {
                onwards.add(next);
            } else {
                Optional.ofNullable(choices.get(next)).ifPresent(further -> addOnwards(further, changed, onwards));
            }
        }
    }

    private Optional<ExistingRoute.Ours> ours(TableId table) {
        return existing(table) instanceof ExistingRoute.Ours ours ? Optional.of(ours) : Optional.empty();
    }

    private Destination destination(TableId table) {
        return ours(table).map(ExistingRoute.Ours::destination).orElse(new Destination.Block(vip));
    }

    private Place placeOf(TableId table) {
        return index.placeOf(table).orElseThrow();
    }

    private boolean isAtHome(Place place) {
        return place.region().equals(owner.place().region());
    }
}

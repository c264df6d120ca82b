package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.PlanFinding.Kind;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.UnreadPlace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The findings of the plan for one VIP, without duplicates. */
final class Findings {

    private final VipPlan plan;
    private final List<PlanFinding> all = new ArrayList<>();

    Findings(VipPlan plan) {
        this.plan = plan;
    }

    List<PlanFinding> all() {
        addObstacle();
        addKept();
        all.addAll(new MissingRouteFindings(plan).all());
        addWays(addExposed());
        addDetours();
        addZones();
        return all;
    }

    private void addObstacle() {
        List<RouteTable> own = plan.index().tablesOf(plan.owner().vpc());
        String dead = own.stream()
                .filter(table -> plan.existing().get(table.id()) instanceof ExistingRoute.Ours ours
                        && ours.isBlackholeTo(plan.owner().id()))
                .map(table -> table.id().value())
                .collect(Collectors.joining(", "));
        if (!dead.isEmpty()) {
            add(
                    Kind.DOWN,
                    plan.vip() + " is unreachable",
                    dead + " routes it to " + plan.owner().shown()
                            + ", but the route is a blackhole: the interface is not attached to a running instance",
                    "attach the interface, or switch over to another node");
        }
        if (!plan.arrives()) {
            add(
                    Kind.OBSTACLE,
                    plan.vip() + " cannot be routed to " + plan.owner().shown(),
                    own.isEmpty()
                            ? "no route table of " + plan.owner().vpc() + " was found"
                            : "no route table of " + plan.owner().vpc()
                                    + " has a route for it that may be changed, or already points there",
                    "create a route for " + plan.vip() + " there, or set create-missing=true");
        }
    }

    private void addKept() {
        for (Map.Entry<TableId, ExistingRoute> entry : plan.existing().entrySet()) {
            if (entry.getValue() instanceof ExistingRoute.Kept kept
                    && plan.isInScope(entry.getKey())
                    && !plan.choices().containsKey(entry.getKey())
                    && !isDroppedByDesign(entry.getKey())) {
                add(
                        kept.kind(),
                        plan.vip() + " is not changed in " + entry.getKey(),
                        "it " + kept.why(),
                        kept.kind() == Kind.AMBIGUOUS
                                ? "create a separate route for the VIP there"
                                : "change that route yourself if clients there need the VIP");
            }
        }
    }

    /** Whether an isolated table has a blackhole for the VIP, which is what the network's design asks for. */
    private boolean isDroppedByDesign(TableId id) {
        return plan.rules().isIsolated(id)
                && plan.index().tgwTable(id).stream()
                        .flatMap(table -> plan.index().taken(table, plan.vip()).stream())
                        .anyMatch(TgwRoute::drops);
    }

    /** Reports the isolated networks that reach the VIP after the plan, and returns the tables that their packets pass. */
    private Set<TableId> addExposed() {
        Isolation isolation = plan.rules().isolation();
        if (isolation.isolated().isEmpty()) {
            return Set.of();
        }
        TopologyIndex after = new TopologyIndex(AppliedPlan.of(plan.index().topology(), plan.changes()));
        List<TableId> exposed = isolation.exposedIn(after);
        byBarrier(exposed)
                .forEach((barrier, tables) -> add(
                        Kind.EXPOSED,
                        plan.vip() + " is reachable from " + isolation.networksOf(tables),
                        barrier + " for the own address of " + plan.owner().shown()
                                + ", but that does not stop the VIP",
                        (plan.index().tgwTable(barrier.table()).isPresent()
                                        ? "to keep that network out, give the VIP a blackhole in "
                                        : "to keep that network out, remove the route that covers the VIP from ")
                                + barrier.table()
                                + "; to admit it, route that address, too, or list the table in include-tables"));
        AddressTrace trace = AddressTrace.throughNat(after, plan.owner(), plan.vip());
        return exposed.stream().flatMap(table -> trace.tables(table).stream()).collect(Collectors.toSet());
    }

    private Map<Isolation.Barrier, List<TableId>> byBarrier(List<TableId> isolated) {
        return isolated.stream()
                .collect(Collectors.groupingBy(
                        table -> plan.rules().isolation().barrier(table).orElseThrow(),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private void addWays(Set<TableId> exposed) {
        Topology topology = plan.index().topology();
        Set<TableId> hoped = topology.unread().isEmpty()
                ? Set.of()
                : plan.ways(Hops.Unseen.LEADS).keySet();
        List<TableId> open = plan.existing().keySet().stream()
                .filter(plan::isWritable)
                .filter(table -> !plan.choices().containsKey(table))
                .toList();
        String waiting = tables(open.stream().filter(hoped::contains).toList());
        if (!waiting.isEmpty()) {
            add(
                    Kind.WAITING,
                    plan.vip() + " is not changed in " + waiting,
                    "the path from there passes places that could not be read ("
                            + topology.unread().stream()
                                    .map(UnreadPlace::toString)
                                    .collect(Collectors.joining(", "))
                            + ") and could be a loop",
                    "nothing; it is planned once they can be read");
        }
        Map<Boolean, List<TableId>> byIsolation = open.stream()
                .filter(table -> !hoped.contains(table))
                .collect(Collectors.partitioningBy(plan.rules()::isIsolated));
        byBarrier(byIsolation.getOrDefault(true, List.of()).stream()
                        .filter(table -> plan.isInUse(table) && getsPackets(table) && !exposed.contains(table))
                        .toList())
                .forEach((barrier, tables) -> add(
                        Kind.NO_WAY,
                        plan.vip() + " is not changed in " + tables(tables),
                        barrier + " for the own address of " + plan.owner().shown(),
                        "if clients there need the VIP, route that address, or list the table in include-tables"));
        List<TableId> stranded = byIsolation.getOrDefault(false, List.of());
        addGuarded(stranded.stream()
                .filter(table -> !plan.rules().mayDeviate(table) && getsPackets(table))
                .toList());
        addStranded(stranded.stream().filter(plan.rules()::mayDeviate).toList());
    }

    /** Adds findings for the tables that may take any path. One whose next table lacks the VIP's route is not to blame. */
    private void addStranded(List<TableId> stranded) {
        Map<TableId, List<TableId>> behindMissingRoute = new LinkedHashMap<>();
        List<TableId> withoutPath = new ArrayList<>();
        for (TableId table : stranded) {
            TableId last = lastWithoutChoice(table);
            if (isBehindWithheldRoute(table, last)) {
                continue;
            }
            if (!last.equals(table) && plan.existing().get(last) instanceof ExistingRoute.None) {
                behindMissingRoute.computeIfAbsent(last, _ -> new ArrayList<>()).add(table);
            } else {
                withoutPath.add(table);
            }
        }
        behindMissingRoute.forEach((last, tables) -> add(
                Kind.NO_WAY,
                plan.vip() + " has no route in " + last,
                "that table is on the path from " + tables(tables) + " to the own address of "
                        + plan.owner().shown(),
                "`ark vip verify` prints the command that creates the route"));
        String lost = tables(withoutPath);
        if (!lost.isEmpty()) {
            add(
                    Kind.NO_WAY,
                    plan.vip() + " is not changed in " + lost,
                    "no path of available attachments, associated tables and writable routes leads from there to "
                            + plan.owner().shown(),
                    "if clients there need the VIP, complete that path; otherwise list the table in exclude-tables");
        }
    }

    /** Adds findings for the tables that may take no other path than the one to the node's own address. */
    private void addGuarded(List<TableId> guarded) {
        Map<String, List<TableId>> byCause = new LinkedHashMap<>();
        String path =
                "the path from there to the own address of " + plan.owner().shown();
        for (TableId table : guarded) {
            TableId last = lastWithoutChoice(table);
            if (isBehindWithheldRoute(table, last)) {
                continue;
            }
            String cause =
                    last.equals(table) ? "it cannot follow " + path : last + ", on " + path + ", does not pass it on";
            byCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(table);
        }
        byCause.forEach((cause, tables) -> add(
                Kind.NO_WAY,
                plan.vip() + " is not changed in " + tables(tables),
                cause + ", and another path could bypass a firewall or a blackhole",
                "run `ark vip verify` to see where the path ends"));
    }

    /** The finding about the withheld route says it all. */
    private boolean isBehindWithheldRoute(TableId table, TableId last) {
        return plan.existing().get(table) instanceof ExistingRoute.None
                && !plan.admittedBy(last).isEmpty();
    }

    /** If the node's own address arrives from a table, the last one on that path from which the VIP does not; else the table itself. */
    private TableId lastWithoutChoice(TableId table) {
        return plan.index().addressOf(plan.owner(), plan.vip()).stream()
                .filter(_ -> plan.rules().designed(table).end() == DesignedPaths.End.ARRIVES)
                .flatMap(address -> new AddressTrace(plan.index(), plan.owner(), address).tables(table).stream())
                .filter(next -> !plan.choices().containsKey(next))
                .reduce(table, (_, later) -> later);
    }

    /**
     * Whether packets to the VIP reach a table. One that serves only peerings and the owner's VPC is idle while no other
     * table sends it the VIP.
     */
    private boolean getsPackets(TableId id) {
        TopologyIndex index = plan.index();
        Optional<TgwTable> table = index.tgwTable(id);
        if (table.isEmpty()) {
            return true;
        }
        Hops hops = new Hops(index, plan.owner(), Hops.Unseen.LOST);
        boolean fromOutside = !table.get().associations().stream()
                .map(index::attachment)
                .allMatch(it -> (it.orElse(null) instanceof Attachment.Peering peering
                                && index.tgw(peering.beyond(table.get().tgw()).tgw())
                                        .isPresent())
                        || (it.orElse(null) instanceof Attachment.ToVpc to
                                && to.vpc().equals(plan.owner().vpc())));
        return fromOutside
                || index.tables().stream()
                        .filter(other -> !plan.choices().containsKey(other))
                        .anyMatch(other -> hops.current(other, plan.vip()).stream()
                                .anyMatch(nextHop -> hops.next(other, nextHop, plan.vip())
                                        .orElse(List.of())
                                        .contains(id)));
    }

    private void addDetours() {
        TopologyIndex index = plan.index();
        Optional<CidrBlock> address = index.addressOf(plan.owner(), plan.vip());
        String tables = tables(plan.choices().entrySet().stream()
                .filter(entry -> entry.getValue().basis() == RouteChoice.Basis.CHOSEN)
                .filter(entry -> index.tgwTable(entry.getKey()).stream()
                        .flatMap(table -> address.stream()
                                .flatMap(it -> index.taken(table, it).stream()
                                        .filter(route -> route.destination().prefix(it) > 0
                                                || !route.attachments().stream()
                                                        .allMatch(id -> index.attachment(id)
                                                                        .orElse(null)
                                                                instanceof Attachment.End))))
                        .anyMatch(route -> route.attachments().stream()
                                .noneMatch(id -> entry.getValue().nextHops().contains(new NextHop.ToAttachment(id)))))
                .map(Map.Entry::getKey)
                .toList());
        if (!tables.isEmpty()) {
            add(
                    Kind.DETOUR,
                    plan.vip() + " takes a detour in " + tables,
                    "it cannot follow the path from there to the own address of "
                            + plan.owner().shown(),
                    "run `ark vip verify` to see whether replies return, and repair that path");
        }
    }

    private void addZones() {
        Hops hops = new Hops(plan.index(), plan.owner(), Hops.Unseen.LOST);
        plan.choices()
                .forEach((id, choice) -> plan.index().routeTable(id).ifPresent(table -> {
                    if (!table.vpc().equals(plan.owner().vpc()) && plan.isWritable(id)) {
                        addZones(table, choice, hops.unserved(table, choice.nextHops()));
                    }
                }));
    }

    private void addZones(RouteTable table, RouteChoice choice, List<Subnet> unserved) {
        if (!unserved.isEmpty()) {
            String subnets = unserved.stream()
                    .map(subnet -> subnet.id() + " (" + subnet.zone() + ")")
                    .collect(Collectors.joining(", "));
            add(
                    Kind.ZONE,
                    plan.vip() + " cannot be reached from " + subnets,
                    "the attachment of " + table.vpc() + " to "
                            + choice.nextHops().getFirst() + " has no subnet in that zone",
                    "add one to the attachment if clients there need the VIP");
        }
    }

    static String tables(List<TableId> tables) {
        return new TreeSet<>(tables).stream().map(TableId::value).collect(Collectors.joining(", "));
    }

    private void add(Kind kind, String what, String why, String next) {
        all.add(PlanFinding.of(kind, what, why, next));
    }
}

package io.genericark.aws.vip.plan;

import io.genericark.aws.vip.plan.PlanFinding.Kind;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The findings about tables that have no route for a VIP, and get none. */
final class MissingRouteFindings {
    private final VipPlan plan;
    private final Hops hops;
    private final List<PlanFinding> all = new ArrayList<>();

    MissingRouteFindings(VipPlan plan) {
        this.plan = plan;
        hops = new Hops(plan.index(), plan.owner(), Hops.Unseen.LOST);
    }

    List<PlanFinding> all() {
        String owner = plan.owner().shown();
        if (plan.scope().missing() == Missing.LEAVE) {
            add(
                    " has no route in ",
                    tables(table -> isLost(table) && plan.mayCreate(table)),
                    "create-missing is off",
                    "create routes where clients need the VIP, or set create-missing=true");
        } else {
            List<TableId> shared = tables(table -> !plan.admittedBy(table).isEmpty() && diverges(table));
            List<TableId> admitted = shared.stream()
                    .flatMap(table -> plan.admittedBy(table).stream())
                    .toList();
            finding(
                            " gets no route in ",
                            shared,
                            "it would admit " + plan.rules().isolation().networksOf(admitted)
                                    + ", which cannot reach the own address of " + owner + " that way",
                            "add a blackhole for the VIP to the gateway's table of that network; `ark vip verify` prints the command")
                    .ifPresent(it -> all.add(it.withholding(plan.vip(), shared)));
            add(
                    " gets no route in ",
                    tables(table -> isLost(table)
                            && !plan.mayCreate(table)
                            && !mayFollow(table)
                            && stops(table)
                            && !isKeptOutByDesign(table)),
                    "it could bypass a firewall or a blackhole, or admit a network that cannot reach " + owner,
                    "nothing if that is intended; otherwise create the route yourself, or list the table in include-tables");
        }
        add(
                " has no route in ",
                tables(table ->
                        !plan.rules().mayCreate(table) && diverges(table) && (isLost(table) || isAsymmetric(table))),
                "it does not go where the own address of " + owner + " goes",
                "if clients there need the VIP, create a route with the same target as for that address");
        return all;
    }

    private void add(String what, List<TableId> tables, String why, String next) {
        finding(what, tables, why, next).ifPresent(all::add);
    }

    private Optional<PlanFinding> finding(String what, List<TableId> tables, String why, String next) {
        return tables.isEmpty()
                ? Optional.empty()
                : Optional.of(PlanFinding.of(Kind.MISSING, plan.vip() + what + Findings.tables(tables), why, next));
    }

    private List<TableId> tables(Predicate<TableId> wanted) {
        return plan.existing().keySet().stream()
                .filter(table -> plan.existing().get(table) instanceof ExistingRoute.None)
                .filter(this::isConcerned)
                .filter(wanted)
                .toList();
    }

    private boolean isConcerned(TableId table) {
        return plan.isInScope(table)
                && plan.index()
                        .routeTable(table)
                        .map(it -> it.use() != RouteTable.Use.GATEWAY
                                && !plan.index().attachmentsOf(it.vpc()).isEmpty())
                        .orElse(true);
    }

    private boolean isKeptOutByDesign(TableId table) {
        return plan.rules().isIsolated(table) || plan.rules().servesOnlyEgress(table);
    }

    private boolean isLost(TableId table) {
        return !plan.choices().containsKey(table);
    }

    /** Whether a route like that for the owner's own address would admit no further network. */
    private boolean mayFollow(TableId table) {
        return plan.rules().designed(table).end() == DesignedPaths.End.ARRIVES
                && !plan.rules().servesOnlyEgress(table);
    }

    /** Whether a table in use reaches the owner's own address, and sends the VIP elsewhere or nowhere. */
    private boolean diverges(TableId table) {
        return plan.isInUse(table)
                && mayFollow(table)
                && !hops.current(table, plan.vip())
                        .equals(plan.rules().designed(table).nextHop().stream().toList());
    }

    private boolean isAsymmetric(TableId table) {
        RouteChoice choice = plan.choices().get(table);
        return choice != null
                && !choice.firewalls().equals(plan.rules().designed(table).firewalls());
    }

    /** Whether a table in use hands the VIP to no further table. */
    private boolean stops(TableId table) {
        return plan.isInUse(table)
                && hops.current(table, plan.vip()).stream()
                        .allMatch(
                                nextHop -> hops.next(table, nextHop, plan.vip()).isEmpty());
    }
}

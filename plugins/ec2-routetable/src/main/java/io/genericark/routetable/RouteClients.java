package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.MoveTrial.Loss;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Origin;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.State;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The clients of a planned move: those whose table leads a VIP to the owner now. Reads from AWS only if a table would stay behind, and it
 * is not clear from the routes whether it serves anybody.
 *
 * @param owner the name of the node that has the VIPs, if it is known
 */
record RouteClients(
        RouteTableSettings wanted,
        ObservedRoutes observed,
        Reconciliation<RouteChange> plan,
        Optional<String> owner,
        VpcApi api)
        implements MoveTrial.Clients {

    /** A table that leads a VIP to another interface than this node's. */
    private record Path(Table table, EniId to, Optional<RouteChange> change) {

        boolean follows(Set<String> denied) {
            return change.filter(it -> !denied.contains(it.step().target())).isPresent();
        }
    }

    /** The changes to try: those of tables in use, or else all, because a restore needs one route. */
    List<RouteChange> writes() {
        List<RouteChange> used = plan.changes().stream()
                .filter(change -> RouteTrial.table(change, observed)
                        .map(Table::isAssociated)
                        .orElse(true))
                .toList();
        return used.stream().anyMatch(RouteClients::isRoute) ? used : plan.changes();
    }

    @Override
    public Optional<Loss> lossWithout(Set<String> denied) {
        if (!deniedCheck(denied).isEmpty()) {
            return Optional.of(new Loss(List.of(), deniedCheck(denied), ""));
        }
        List<Path> paths = paths();
        List<Path> lost = paths.stream()
                .filter(path -> !path.follows(denied) && leadsToOwner(path, paths, denied) && hasClients(path.table()))
                .toList();
        return lost.isEmpty() ? Optional.empty() : Optional.of(loss(lost, denied));
    }

    @Override
    public boolean startsWithout(Set<String> denied) {
        List<RouteChange> routes =
                plan.changes().stream().filter(RouteClients::isRoute).toList();
        return deniedCheck(denied).isEmpty()
                && (plan.service() == ServiceState.IN_SERVICE
                        || routes.isEmpty()
                        || targets(routes, denied).size() < routes.size()
                        || observed.tables().stream().anyMatch(this::leadsHere));
    }

    /** The write that switches the source/dest check off, if it is needed and denied. */
    private Set<String> deniedCheck(Set<String> denied) {
        return targets(plan.changes().stream().filter(it -> !isRoute(it)).toList(), denied);
    }

    private Loss loss(List<Path> lost, Set<String> denied) {
        Set<String> causes =
                targets(lost.stream().flatMap(path -> path.change().stream()).toList(), denied);
        List<String> clients = lost.stream()
                .map(path -> path.table().id() + " (" + path.table().users() + ")"
                        + (causes.isEmpty() ? " would still lead to " + path.to() : ""))
                .distinct()
                .toList();
        return new Loss(clients, causes, "run ark doctor on this node, which says why the kit cannot change it");
    }

    /** A table that the parameters leave out, and a propagated route, are somebody else's to move. */
    private List<Path> paths() {
        List<Path> paths = new ArrayList<>();
        for (Table table : observed.tables()) {
            for (CidrBlock vip : wanted.vips()) {
                Optional<RouteChange> change = change(table, vip);
                Optional<Route> route = change.isPresent() ? table.longestMatch(vip) : table.route(vip);
                route.filter(it -> table.isAssociated() && wanted.tables().includes(table))
                        .filter(it -> it.state() == State.ACTIVE && it.origin() == Origin.STATIC)
                        .ifPresent(it -> {
                            if (it.target() instanceof Target.Eni(EniId eni)
                                    && !eni.equals(observed.own().id())) {
                                paths.add(new Path(table, eni, change));
                            }
                        });
            }
        }
        return paths;
    }

    private Optional<RouteChange> change(Table table, CidrBlock vip) {
        return plan.changes().stream()
                .filter(change -> switch (change) {
                    case RouteChange.ReplaceRoute it ->
                        it.table().equals(table.id())
                                && table.route(vip)
                                        .filter(route ->
                                                route.name().equals(it.from().name()))
                                        .isPresent();
                    case RouteChange.CreateRoute it ->
                        it.table().equals(table.id()) && it.vip().equals(vip);
                    case RouteChange.SwitchOffSourceDestCheck _ -> false;
                })
                .findFirst();
    }

    private boolean leadsHere(Table table) {
        return wanted.tables().includes(table)
                && wanted.vips().stream()
                        .flatMap(vip -> table.route(vip).stream())
                        .anyMatch(route -> route.target()
                                .equals(new Target.Eni(observed.own().id())));
    }

    /**
     * A forced move may have left a table with a third node. A tag tells which node an interface belongs to. Without one, the owner is where
     * the tables lead that can be written, because it repairs those.
     */
    private boolean leadsToOwner(Path path, List<Path> all, Set<String> denied) {
        Set<EniId> repaired =
                all.stream().filter(it -> it.follows(denied)).map(Path::to).collect(Collectors.toSet());
        boolean seemsSo = repaired.isEmpty() || repaired.contains(path.to());
        try {
            return owner.isEmpty()
                    ? seemsSo
                    : api.nodeOf(path.to()).map(owner.get()::equals).orElse(seemsSo);
        } catch (KitException unread) {
            return true; // a needless refusal costs less than lost clients
        }
    }

    /** The main table serves the subnets that have no table of their own. Listing those needs a permission that the kit can do without. */
    private boolean hasClients(Table table) {
        if (!table.users().equals(Table.MAIN)) {
            return true;
        }
        try {
            return api.hasSubnetWithoutTable(observed.own().vpc());
        } catch (KitException unread) {
            return true;
        }
    }

    private static boolean isRoute(RouteChange change) {
        return !(change instanceof RouteChange.SwitchOffSourceDestCheck);
    }

    private static Set<String> targets(List<RouteChange> changes, Set<String> among) {
        return changes.stream()
                .map(it -> it.step().target())
                .filter(among::contains)
                .collect(Collectors.toSet());
    }
}

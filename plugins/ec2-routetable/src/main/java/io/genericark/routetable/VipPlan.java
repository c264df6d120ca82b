package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.routetable.ObservedRoutes.Origin;
import io.genericark.routetable.ObservedRoutes.Route;
import io.genericark.routetable.ObservedRoutes.State;
import io.genericark.routetable.ObservedRoutes.Table;
import io.genericark.routetable.ObservedRoutes.Target;
import io.genericark.routetable.RouteTableSettings.Missing;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plans the changes to the routes of one VIP. Pure.
 *
 * <table>
 *   <caption>What happens to a table that is to be updated</caption>
 *   <tr><th>its route for the VIP</th><th>result</th></tr>
 *   <tr><td>own interface, active</td><td>nothing: the VIP is in service</td></tr>
 *   <tr><td>own interface, blackhole</td><td>obstacle: no route can fix this, but another node may work</td></tr>
 *   <tr><td>another interface, active or blackhole</td><td>replaced</td></tr>
 *   <tr><td>propagated, or to anything that is not an interface</td><td>never changed</td></tr>
 *   <tr><td>by a prefix list with more than the VIPs</td><td>never changed</td></tr>
 *   <tr><td>none</td><td>created with create-missing; otherwise not changed</td></tr>
 * </table>
 *
 * <p>A table of another account, without a role for it, is not changed either. Whatever is not changed is a remark while another
 * table routes the VIP to this node, or will after the changes, and an obstacle otherwise.
 */
final class VipPlan {

    private final RouteTableSettings wanted;
    private final ObservedRoutes observed;
    private final CidrBlock vip;
    private final List<RouteChange> changes = new ArrayList<>();
    private final List<TableId> blackholes = new ArrayList<>();
    private final List<KitException> lists = new ArrayList<>();
    private final List<String> kept = new ArrayList<>();
    private final List<TableId> routeless = new ArrayList<>();
    private final List<TableId> shared = new ArrayList<>();
    private final Set<String> owners = new LinkedHashSet<>();
    private boolean arrives;
    private boolean leadsToUnknown;

    private VipPlan(RouteTableSettings wanted, ObservedRoutes observed, CidrBlock vip) {
        this.wanted = wanted;
        this.observed = observed;
        this.vip = vip;
    }

    static Reconciliation<RouteChange> of(RouteTableSettings wanted, ObservedRoutes observed, CidrBlock vip) {
        return new VipPlan(wanted, observed, vip).decide();
    }

    /** The reason why this VIP cannot be routed to this node at all. */
    static KitException refusal(CidrBlock vip, String why, String next) {
        return new KitException(Kind.DENIED, vip + " cannot be routed to this node", why, next);
    }

    private Reconciliation<RouteChange> decide() {
        observed.tables().stream().filter(wanted.tables()::includes).forEach(this::decide);
        List<KitException> obstacles = new ArrayList<>(dead().stream().toList());
        List<KitException> unchanged = unchanged();
        boolean leads = arrives || !changes.isEmpty();
        if (!leads) {
            obstacles.addAll(unchanged);
            if (obstacles.isEmpty()) {
                obstacles.add(nowhere());
            }
        }
        return new Reconciliation<>(
                service(),
                changes,
                obstacles,
                leads
                        ? unchanged.stream()
                                .map(it -> vip + " does not reach this node from everywhere: " + it.why() + ". Next: "
                                        + it.next())
                                .toList()
                        : List.of());
    }

    private ServiceState service() {
        if (arrives) {
            return ServiceState.IN_SERVICE;
        }
        return leadsToUnknown && changes.isEmpty() && blackholes.isEmpty()
                ? ServiceState.UNKNOWN
                : ServiceState.OUT_OF_SERVICE;
    }

    private void decide(Table table) {
        Optional<Route> route = table.route(vip);
        if (route.isEmpty()) {
            table.unreadLists()
                    .forEach(it -> lists.add(refusal(
                            vip,
                            table.id() + " may route it by a prefix list, but " + it.what() + ": " + it.why(),
                            it.next().isEmpty()
                                    ? "check whether ec2:GetManagedPrefixListEntries is throttled or slow"
                                    : it.next())));
            leadsToUnknown |= !table.unreadLists().isEmpty();
            decideRouteless(table);
            return;
        }
        switch (route.get().target()) {
            case Target.Foreign(String id) -> {
                kept.add(table.id() + " routes it to " + id
                        + ", which is not a network interface and is not overwritten");
                leadsToUnknown |= route.get().state() == State.ACTIVE;
            }
            case Target.Eni(EniId eni) -> decide(table, route.get(), eni);
        }
    }

    private void decide(Table table, Route route, EniId eni) {
        EniId own = observed.own().id();
        if (eni.equals(own) && route.state() == State.ACTIVE) {
            arrives = true;
        } else if (route.origin() == Origin.PROPAGATED) {
            kept.add(table.id() + " has a propagated route for it to " + route.target()
                    + ", which only the announcing gateway or Route Server can change");
        } else if (eni.equals(own)) {
            blackholes.add(table.id());
        } else if (route.list()
                .filter(list -> !wanted.vips().containsAll(list.entries()))
                .isPresent()) {
            lists.add(refusal(
                    vip,
                    table.id() + " routes it to " + eni + " by " + route.name()
                            + ", which also contains other addresses",
                    "create a separate route for the VIP there"));
        } else {
            write(table, new RouteChange.ReplaceRoute(observed.region(), table.id(), vip, route, own));
        }
    }

    /** Decides about a table without a route for the VIP. AWS does not allow routes to addresses outside the VPC in a gateway's table. */
    private void decideRouteless(Table table) {
        boolean named = wanted.tables().names(table);
        if (wanted.missing() == Missing.CREATE && (named || table.use() == ObservedRoutes.Use.SUBNETS)) {
            write(
                    table,
                    new RouteChange.CreateRoute(
                            observed.region(), table.id(), vip, observed.own().id()));
        } else if (table.unreadLists().isEmpty() && (named || observed.hasLost(table, vip))) {
            routeless.add(table.id());
        }
    }

    private void write(Table table, RouteChange change) {
        String account =
                wanted.role().map(role -> role.account()).orElse(observed.own().account());
        if (table.account().equals(account)) {
            changes.add(change);
        } else {
            shared.add(table.id());
            owners.add(table.account());
        }
    }

    private Optional<KitException> dead() {
        return blackholes.isEmpty()
                ? Optional.empty()
                : Optional.of(new KitException(
                        Kind.BROKEN,
                        vip + " is unreachable",
                        joined(blackholes) + " routes it to this node's "
                                + observed.own().id()
                                + ", but the route is a blackhole: the interface is not attached to a running instance",
                        "attach the interface, or correct the parameter eni"));
    }

    /** The tables that keep clients from this node, by reason. */
    private List<KitException> unchanged() {
        List<KitException> reasons = new ArrayList<>(lists);
        if (!shared.isEmpty()) {
            String account = String.join(", ", owners);
            reasons.add(refusal(
                    vip,
                    joined(shared) + " does not route it to this node and belongs to account " + account
                            + ", and only that account can change it",
                    "set the parameter role to a role in account " + account + " that this node may assume"));
        }
        if (!routeless.isEmpty()) {
            reasons.add(refusal(
                    vip,
                    joined(routeless) + " has no route for it, and create-missing is off",
                    "create the route to " + observed.own().id()
                            + " or set create-missing=true; if clients there do not need the VIP, list the other"
                            + " tables in the parameter tables"));
        }
        if (!kept.isEmpty()) {
            reasons.add(refusal(
                    vip,
                    String.join("; ", kept),
                    "if clients there need the VIP, delete that route or point it to "
                            + observed.own().id()));
        }
        return reasons;
    }

    private KitException nowhere() {
        return refusal(
                vip,
                "no route table of VPC " + observed.own().vpc() + " has a route for it, and create-missing is off",
                "create a route for " + vip + " to " + observed.own().id() + ", or set create-missing=true");
    }

    private static String joined(List<TableId> tables) {
        return tables.stream().map(TableId::value).collect(Collectors.joining(", "));
    }
}

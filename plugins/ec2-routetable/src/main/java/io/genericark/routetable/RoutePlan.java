package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.routetable.ObservedRoutes.Interface;
import io.genericark.routetable.ObservedRoutes.SourceDestCheck;
import io.genericark.routetable.RouteTableSettings.Check;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans the changes that route the VIPs to this node's interface: checks whether that is possible, and combines the {@link VipPlan}
 * of each VIP with the interface's source/dest check. Pure.
 *
 * <p>Nothing is written if the interface is deleted or detached. One VIP that can be routed to this node is enough to be in service;
 * what keeps the others away is then a remark.
 */
final class RoutePlan {

    private RoutePlan() {}

    static Reconciliation<RouteChange> of(RouteTableSettings wanted, ObservedRoutes observed) {
        Optional<KitException> absent = absent(wanted, observed);
        boolean none = observed.tables().stream().noneMatch(wanted.tables()::includes);
        Optional<KitException> impossible = unusable(observed).or(() -> absent.filter(it -> none));
        if (impossible.isPresent()) {
            return Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, impossible.get());
        }
        Reconciliation<RouteChange> plan = accepted(wanted, observed, ofVips(wanted, observed));
        return absent.map(it -> plan.with(List.of(it.why() + ". Next: " + it.next())))
                .orElse(plan);
    }

    private static Reconciliation<RouteChange> ofVips(RouteTableSettings wanted, ObservedRoutes observed) {
        List<Reconciliation<RouteChange>> plans =
                wanted.vips().stream().map(vip -> ofVip(wanted, observed, vip)).toList();
        boolean leads = plans.stream().anyMatch(RoutePlan::leads);
        List<KitException> obstacles = new ArrayList<>();
        List<String> remarks = new ArrayList<>();
        for (Reconciliation<RouteChange> plan : plans) {
            remarks.addAll(plan.remarks());
            for (KitException obstacle : plan.obstacles()) {
                if (leads && obstacle.kind() == Kind.DENIED) {
                    remarks.add(String.valueOf(obstacle.getMessage()));
                } else {
                    obstacles.add(obstacle);
                }
            }
        }
        // the VIPs of one prefix list share its route
        Set<String> targets = new HashSet<>();
        return new Reconciliation<>(
                best(plans),
                plans.stream()
                        .flatMap(plan -> plan.changes().stream())
                        .filter(change -> targets.add(change.step().target()))
                        .toList(),
                obstacles,
                remarks);
    }

    private static Reconciliation<RouteChange> ofVip(
            RouteTableSettings wanted, ObservedRoutes observed, CidrBlock vip) {
        Optional<KitException> obstacle = within(vip, observed);
        return obstacle.isPresent()
                ? Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, obstacle.get())
                : VipPlan.of(wanted, observed, vip);
    }

    private static boolean leads(Reconciliation<RouteChange> vip) {
        return vip.service() == ServiceState.IN_SERVICE || !vip.changes().isEmpty();
    }

    private static ServiceState best(List<Reconciliation<RouteChange>> vips) {
        List<ServiceState> states = vips.stream().map(Reconciliation::service).toList();
        if (states.contains(ServiceState.IN_SERVICE)) {
            return ServiceState.IN_SERVICE;
        }
        boolean unclear = states.contains(ServiceState.UNKNOWN)
                && vips.stream().allMatch(plan -> plan.changes().isEmpty());
        return unclear ? ServiceState.UNKNOWN : ServiceState.OUT_OF_SERVICE;
    }

    /**
     * Adds to the route changes what the interface needs to accept packets to a VIP. While its source/dest check is on, AWS
     * drops them all.
     */
    private static Reconciliation<RouteChange> accepted(
            RouteTableSettings wanted, ObservedRoutes observed, Reconciliation<RouteChange> routes) {
        if (!leads(routes) || observed.own().sourceDestCheck() == SourceDestCheck.OFF) {
            return routes;
        }
        if (wanted.check() == Check.KEEP) {
            return routes.with(List.of(kept(observed.own())));
        }
        List<RouteChange> changes = new ArrayList<>(routes.changes());
        changes.add(new RouteChange.SwitchOffSourceDestCheck(
                observed.region(), observed.own().id()));
        return new Reconciliation<>(ServiceState.OUT_OF_SERVICE, changes, routes.obstacles(), routes.remarks());
    }

    /** An obstacle if this node's interface is detached or gone, because routes to it would be blackholes. */
    private static Optional<KitException> unusable(ObservedRoutes observed) {
        Interface own = observed.own();
        return switch (own.attachment()) {
            case ATTACHED -> Optional.empty();
            case DETACHED ->
                Optional.of(new KitException(
                        Kind.BROKEN,
                        "no VIP can be routed to this node",
                        "its " + own.id() + " is attached to no instance",
                        "attach the interface, or correct the parameter eni"));
            case GONE ->
                Optional.of(new KitException(
                        Kind.BROKEN,
                        "no VIP can be routed to this node",
                        "its " + own.id() + " does not exist in " + observed.region(),
                        "correct the parameters eni and region"));
        };
    }

    private static Optional<KitException> within(CidrBlock vip, ObservedRoutes observed) {
        return observed.vpcBlocks().stream()
                .filter(block -> block.contains(vip))
                .findFirst()
                .map(block -> VipPlan.refusal(
                        vip,
                        "it is within " + block + " of VPC " + observed.own().vpc()
                                + ", where the VPC's local route applies, not the route tables",
                        "choose a VIP outside the VPC's CIDR blocks"));
    }

    /** What the parameter tables names and the VPC does not have, such as a table that was deleted. */
    private static Optional<KitException> absent(RouteTableSettings wanted, ObservedRoutes observed) {
        List<String> unknown = wanted.tables().unknownAmong(observed.tables());
        return unknown.isEmpty()
                ? Optional.empty()
                : Optional.of(VipPlan.refusal(
                        wanted.vips().getFirst(),
                        "VPC " + observed.own().vpc() + " has no route table " + String.join(", ", unknown),
                        "correct the parameter tables"));
    }

    private static String kept(Interface own) {
        return "the source/dest check of " + own.id()
                + " is on, so AWS drops packets to the VIP. Next: switch it off, or set source-dest-check=off";
    }
}

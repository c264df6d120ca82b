package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Attachment.Peering;
import io.genericark.aws.vip.topology.Attachment.ToVpc;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.NetworkAcl;
import io.genericark.aws.vip.topology.Origin;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import io.genericark.aws.vip.walk.PacketFilters.Border;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Follows packets to one address. If AWS may send a packet along several paths, all are followed and the worst result counts. Pure.
 *
 * <p>A transit gateway keeps a packet in its zone if the outgoing attachment has a subnet there. A packet from a peering has no zone,
 * and in appliance mode the gateway chooses any. A firewall puts the packets that it allows into its own subnet.
 *
 * <p>Network ACLs apply where a packet goes from one subnet to another. On its way into a transit gateway it always leaves its subnet and enters
 * that of the attachment, even if they are the same. On its way out, it starts inside the attachment's subnet.
 */
final class Walker {

    private final TopologyIndex index;
    private final Firewalls firewalls;
    private final CidrBlock to;
    private final WalkTarget goal;
    private final Function<List<Border>, Verdict> filters;

    /** {@code filters} checks a packet whose routes lead to the goal, by the borders that it has crossed. */
    Walker(TopologyIndex index, CidrBlock to, WalkTarget goal, Function<List<Border>, Verdict> filters) {
        this.filters = filters;
        this.index = index;
        firewalls = new Firewalls(index);
        this.to = to;
        this.goal = goal;
    }

    record Ended(List<Hop> hops, Verdict verdict, Inspection inspection) {
        /** A copy whose verdict includes one more check of the same packet. */
        Ended and(Verdict check) {
            return new Ended(hops, verdict.and(check), inspection);
        }
    }

    /** The current table of a packet. Its zone is unknown after a peering. */
    private record At(TableId table, Optional<String> zone) {}

    private record Trail(List<Hop> hops, Set<At> seen, List<Border> borders, Inspection inspection) {
        static final Trail START = new Trail(List.of(), Set.of(), List.of(), Inspection.NONE);

        Trail through(String where, String firewall) {
            return new Trail(hops, seen, borders, inspection.and(where, firewall));
        }

        Trail with(Hop hop) {
            List<Hop> more = new ArrayList<>(hops);
            more.add(hop);
            return new Trail(more, seen, borders, inspection);
        }

        Trail at(At at) {
            Set<At> more = new HashSet<>(seen);
            more.add(at);
            return new Trail(hops, more, borders, inspection);
        }

        Trail crossing(String region, SubnetId from, SubnetId into) {
            List<Border> more = new ArrayList<>(borders);
            more.add(new Border(from, region, NetworkAcl.Direction.OUTBOUND));
            more.add(new Border(into, region, NetworkAcl.Direction.INBOUND));
            return new Trail(hops, seen, more, inspection);
        }
    }

    Ended from(SubnetId subnet) {
        return enter(subnet, Trail.START);
    }

    /** Follows a packet from where an attachment hands it to a transit gateway. */
    Ended from(TgwId tgw, AttachmentId attachment) {
        return arrive(tgw, attachment, Optional.empty(), Trail.START);
    }

    private Ended enter(SubnetId id, Trail trail) {
        Optional<Subnet> subnet = index.subnet(id);
        Optional<RouteTable> table = index.tableOf(id);
        return subnet.isPresent() && table.isPresent()
                ? inVpc(table.get(), subnet.get(), trail)
                : end(trail, Kind.UNKNOWN, "the route table of " + id + " was not found");
    }

    private Ended inVpc(RouteTable table, Subnet from, Trail trail) {
        At at = new At(table.id(), Optional.of(from.zone()));
        if (trail.seen().contains(at)) {
            return end(trail, Kind.LOOP, "loops back to " + table.id());
        }
        List<Route> routes = table.taken(to);
        Trail here = trail.at(at);
        if (routes.isEmpty()) {
            return end(
                    here.with(new Hop(
                            table.id(), table.vpc().value(), table.place().region(), "nothing", "no route")),
                    Kind.BLACKHOLE,
                    "no route of " + table.id() + " matches " + to);
        }
        return worst(routes, route -> take(route, table, from, here));
    }

    private Ended take(Route route, RouteTable table, Subnet from, Trail trail) {
        Trail next = trail.with(new Hop(
                table.id(),
                table.vpc().value(),
                table.place().region(),
                route.target().toString(),
                rule(route.destination().toString(), route.origin(), route.state())));
        if (route.state() == RouteState.BLACKHOLE) {
            return end(next, Kind.BLACKHOLE, "its route in " + table.id() + " is a blackhole");
        }
        return switch (route.target()) {
            case Target.Local _ -> filtered(goal.kept(table.vpc()), toGoal(table, from, next));
            case Target.Eni(var eni)
            when !firewalls.isTargetOf(route) -> filtered(goal.at(eni, index), toGoal(table, from, next));
            case Target.Eni _, Target.Endpoint _ -> throughFirewall(route.target(), table, from, next);
            case Target.Other other ->
                other.isExit()
                        ? end(next, Kind.LEAVES, "leaves through " + other)
                        : end(next, Kind.UNKNOWN, "goes to " + other + ", which is not followed");
            case Target.Tgw(var tgw) -> intoTgw(tgw, table, from, next);
        };
    }

    private Ended throughFirewall(Target firewall, RouteTable table, Subnet from, Trail trail) {
        VpcId vpc = table.vpc();
        Optional<Eni> eni = firewalls.interfaceOf(firewall);
        if (firewall instanceof Target.Eni
                && eni.filter(it -> it.sourceDestCheck() == Eni.SourceDestCheck.ON)
                        .isPresent()) {
            return end(
                    trail,
                    Kind.BLACKHOLE,
                    "the source/dest check of " + firewall + ", which is not a node's interface, drops it");
        }
        Trail passed = trail.through(vpc.value(), firewall.toString());
        String allows = "the firewall in " + vpc + " lets it pass";
        Optional<Subnet> exit = firewalls.exit(firewall, vpc, to);
        if (exit.isPresent()) {
            SubnetId subnet = exit.get().id();
            Ended ended = enter(
                    subnet,
                    subnet.equals(from.id())
                            ? passed
                            : passed.crossing(table.place().region(), from.id(), subnet));
            return onlyIf(ended, eni.isPresent() ? allows : allows + ", and " + firewall + " is in " + subnet);
        }
        return firewalls
                .returningAttachment(vpc)
                .map(by -> returned(by.tgw(), by, passed, allows + ", back to " + by.tgw()))
                .orElse(end(
                        passed,
                        Kind.UNKNOWN,
                        "goes to " + firewall
                                + ", which is not a node's interface; where it goes from there is not known"));
    }

    /** Follows a packet that an attachment returns to the gateway. If that makes a loop, the packet has probably left another way. */
    private Ended returned(TgwId tgw, Attachment by, Trail trail, String condition) {
        Ended ended = arrive(tgw, by.id(), Optional.empty(), trail);
        return ended.verdict().kind() == Kind.LOOP
                ? end(trail, Kind.UNKNOWN, "goes into " + by.id() + "; where it goes from there is not known")
                : onlyIf(ended, condition);
    }

    private static Ended onlyIf(Ended ended, String condition) {
        return ended.verdict().kind() == Kind.ARRIVES ? ended.and(Verdict.passes(List.of(condition))) : ended;
    }

    private Trail toGoal(RouteTable table, Subnet from, Trail trail) {
        return goal.subnet()
                .filter(subnet -> !subnet.equals(from.id()))
                .map(subnet -> trail.crossing(table.place().region(), from.id(), subnet))
                .orElse(trail);
    }

    private Ended filtered(Verdict verdict, Trail trail) {
        return new Ended(
                trail.hops(),
                verdict.kind() == Kind.ARRIVES ? verdict.and(filters.apply(trail.borders())) : verdict,
                trail.inspection());
    }

    private Ended intoTgw(TgwId id, RouteTable table, Subnet from, Trail trail) {
        VpcId vpc = table.vpc();
        String zone = from.zone();
        if (index.tgw(id).isEmpty()) {
            return end(
                    trail,
                    Kind.UNKNOWN,
                    id + " was not found" + unread(index.vpc(vpc).orElseThrow().place()));
        }
        Optional<ToVpc> attachment = index.attachment(vpc, id);
        if (attachment.isEmpty()) {
            return end(trail, Kind.BLACKHOLE, vpc + " has no available attachment to " + id);
        }
        List<SubnetId> entry = subnetsIn(Optional.of(zone), attachment.get());
        if (entry.isEmpty()) {
            return end(trail, Kind.BLACKHOLE, attachment.get().id() + " to " + id + " has no subnet in " + zone);
        }
        return arrive(
                id,
                attachment.get().id(),
                Optional.of(zone),
                trail.crossing(table.place().region(), from.id(), entry.getFirst()));
    }

    private List<SubnetId> subnetsIn(Optional<String> zone, ToVpc attachment) {
        return attachment.subnets().stream()
                .filter(id -> index.subnet(id).map(Subnet::zone).equals(zone))
                .toList();
    }

    private Ended arrive(TgwId id, AttachmentId by, Optional<String> zone, Trail trail) {
        Optional<TgwTable> table = index.association(id, by);
        return table.isPresent() ? inTgw(table.get(), zone, trail) : unassociated(id, by, trail);
    }

    private Ended unassociated(TgwId tgw, AttachmentId by, Trail trail) {
        if (index.mayLackTables(tgw)) {
            return end(
                    trail,
                    Kind.UNKNOWN,
                    "the table of " + by + " was not found"
                            + unread(index.tgw(tgw).orElseThrow().place()));
        }
        return index.hasPolicyTable(tgw, by)
                ? end(
                        trail,
                        Kind.UNKNOWN,
                        by + " is associated with a policy table of " + tgw + ", which is not followed")
                : end(trail, Kind.BLACKHOLE, by + " is not associated with a route table of " + tgw);
    }

    private Ended inTgw(TgwTable table, Optional<String> zone, Trail trail) {
        At at = new At(table.id(), zone);
        if (trail.seen().contains(at)) {
            return end(trail, Kind.LOOP, "loops back to " + table.id());
        }
        List<TgwRoute> routes = index.taken(table, to);
        Trail here = trail.at(at);
        if (routes.isEmpty()) {
            return end(
                    here.with(hop(table, "nothing", "no route")),
                    Kind.BLACKHOLE,
                    "no route of " + table.id() + " matches " + to);
        }
        return worst(routes, route -> take(route, table, zone, here));
    }

    private Ended take(TgwRoute route, TgwTable table, Optional<String> zone, Trail trail) {
        String rule = rule(route.destination().toString(), route.origin(), route.state());
        if (route.state() == RouteState.BLACKHOLE || route.attachments().isEmpty()) {
            return end(
                    trail.with(hop(table, "nothing", rule)),
                    Kind.BLACKHOLE,
                    "its route in " + table.id() + " is a blackhole");
        }
        return worst(route.attachments(), id -> leave(table.tgw(), id, zone, trail.with(hop(table, id.value(), rule))));
    }

    private Ended leave(TgwId from, AttachmentId id, Optional<String> zone, Trail trail) {
        Optional<Attachment> attachment = index.attachment(id);
        if (attachment.isEmpty()) {
            return end(trail, Kind.UNKNOWN, id + " was not found");
        }
        if (attachment.get().state() != Attachment.State.AVAILABLE) {
            String state = attachment.get().state().name().toLowerCase(Locale.ROOT);
            return end(trail, Kind.BLACKHOLE, id + " is " + state);
        }
        return switch (attachment.get()) {
            case ToVpc to -> intoVpc(to, zone, trail);
            case Peering peering -> over(peering, from, trail);
            case Attachment.End end
            when firewalls.areBehind(end) ->
                returned(
                        from,
                        end,
                        trail.through(id.value(), end.resource()),
                        "the firewall behind " + id + " lets it pass");
            case Attachment.End end -> filtered(goal.beyond(end), trail);
        };
    }

    private Ended over(Peering peering, TgwId from, Trail trail) {
        Attachment.Side side = peering.beyond(from);
        return index.tgw(side.tgw()).isPresent()
                ? index.associationBeyond(peering, from)
                        .map(table -> inTgw(table, Optional.empty(), trail))
                        .orElse(unassociated(side.tgw(), peering.id(), trail))
                : end(
                        trail,
                        Kind.UNKNOWN,
                        side.tgw() + " in " + side.place() + " was not found" + unread(side.place()));
    }

    private Ended intoVpc(ToVpc to, Optional<String> zone, Trail trail) {
        if (index.vpc(to.vpc()).isEmpty() && firewalls.areBehind(to)) {
            return returned(
                    to.tgw(),
                    to,
                    trail.through(to.id().value(), to.vpc().value()),
                    to.vpc() + ", which was not read, passes it on");
        }
        if (index.vpc(to.vpc()).isEmpty()) {
            Optional<Place> place = index.tgw(to.tgw()).map(Tgw::place);
            return end(
                    trail,
                    Kind.UNKNOWN,
                    to.vpc() + " was not found" + place.map(this::unread).orElse(""));
        }
        if (to.subnets().isEmpty()) {
            return end(trail, Kind.BLACKHOLE, to.id() + " has no subnet");
        }
        boolean anyZone = to.applianceMode().equals(Optional.of(Attachment.ApplianceMode.ON));
        List<SubnetId> sameZone = anyZone ? List.of() : subnetsIn(zone, to);
        return worst(sameZone.isEmpty() ? to.subnets() : sameZone, subnet -> enter(subnet, trail));
    }

    private Hop hop(TgwTable table, String where, String rule) {
        String region = index.tgw(table.tgw()).map(tgw -> tgw.place().region()).orElse("");
        return new Hop(table.id(), table.tgw().value(), region, where, rule);
    }

    private static String rule(String destination, Origin origin, RouteState state) {
        return destination
                + (origin == Origin.PROPAGATED ? " propagated" : "")
                + (state == RouteState.BLACKHOLE ? ", blackhole" : "");
    }

    private String unread(Place place) {
        return index.unread(place)
                .or(() -> index.topology().unread().stream()
                        .filter(it -> it.region().equals(place.region()))
                        .findFirst())
                .map(it -> ": " + it + " could not be read, " + it.reason())
                .orElse("");
    }

    private interface Continued<T> {
        Ended by(T one);
    }

    private static <T> Ended worst(List<T> choices, Continued<T> continued) {
        Ended worst = continued.by(choices.getFirst());
        for (T choice : choices.subList(1, choices.size())) {
            Ended other = continued.by(choice);
            Inspection either = worst.inspection().or(other.inspection());
            worst = other.verdict().isWorseThan(worst.verdict()) ? other : worst;
            worst = new Ended(worst.hops(), worst.verdict(), either);
        }
        return worst;
    }

    private static Ended end(Trail trail, Kind kind, String reason) {
        return new Ended(trail.hops(), new Verdict(kind, reason), trail.inspection());
    }
}

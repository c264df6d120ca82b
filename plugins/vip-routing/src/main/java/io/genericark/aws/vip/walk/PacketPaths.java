package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.Isolation;
import io.genericark.aws.vip.plan.UnrestrictedRoutes;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.Verdict.Kind;
import io.genericark.aws.vip.walk.Walker.Ended;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Builds the path from each source to a VIP and back: routes, filters, the table to blame, and the commands that help. Commands that add
 * routes are given only if a walk with those routes gets through, and never for an isolated source. For one thread.
 */
final class PacketPaths {
    /** The most fixes that are proposed for one path. */
    private static final int MOST_FIXES = 6;

    private final TopologyIndex index;
    private final AccessRules rules;
    private final Eni owner;
    private final CidrBlock vip;
    private final UnrestrictedRoutes ideal;
    private final PacketFilters filters;
    private final boolean flat;
    private final Isolation isolation;
    private final Predicate<TableId> isExposed;
    private final Fixes fixes;
    private final boolean areNamed;
    private final List<Isolation> ofOtherNodes;

    PacketPaths(
            TopologyIndex index, AccessRules rules, Eni owner, CidrBlock vip, Clients clients, Set<TableId> listed) {
        this.index = index;
        this.rules = rules;
        this.owner = owner;
        this.vip = vip;
        ideal = new UnrestrictedRoutes(index, owner, vip);
        filters = new PacketFilters(rules, owner, vip, clients.ports());
        areNamed = !clients.blocks().isEmpty();
        flat = new Firewalls(index).isFlat();
        isolation = new Isolation(index, owner, vip, listed);
        isExposed = isolation.exposureIn(index);
        fixes = new Fixes(index, isolation, vip);
        ofOtherNodes = index.topology().enis().stream()
                .filter(eni -> eni.node().isPresent() && !eni.equals(owner))
                .map(eni -> new Isolation(index, eni, vip, listed))
                .toList();
    }

    /**
     * The path of a source's requests.
     *
     * @param inspection the firewalls that they pass, after the commands if there are any; empty if they still do not get through
     * @param walk follows them in another topology
     */
    private record Requests(PacketPath path, Optional<Inspection> inspection, Function<TopologyIndex, Ended> walk) {}

    /** The path there and back. A source that stays out by design has only the first. */
    List<PacketPath> of(Source source) {
        List<PacketPath> paths = walked(source);
        return isolated(paths.getFirst()).map(List::of).orElse(paths);
    }

    /** A network that reaches another node is a client, which this owner would cut off. */
    private Optional<PacketPath> isolated(PacketPath requests) {
        Kind end = requests.verdict().kind();
        return barrier(requests.hops())
                .filter(_ -> !areNamed && (end == Kind.BLACKHOLE || end == Kind.LEAVES))
                .filter(_ -> ofOtherNodes.stream()
                        .allMatch(other -> other.barrier(
                                        requests.hops().getFirst().table())
                                .isPresent()))
                .map(barrier -> new Verdict(
                        Kind.ISOLATED,
                        "it is isolated and stays out, as " + barrier + " for the node's own address;"
                                + " if it should reach the VIP, name its addresses in the parameter clients"))
                .map(verdict -> new PacketPath(
                        requests.source(), Direction.TO_VIP, requests.hops(), verdict, Optional.empty()));
    }

    private List<PacketPath> walked(Source source) {
        return switch (source) {
            case Source.InVpc inVpc -> {
                Requests requests = there(
                        source, walker -> exposure(walker.from(inVpc.subnets().getFirst())));
                yield List.of(requests.path(), back(inVpc, requests));
            }
            case Source.OnPremises outside -> {
                Attachment.End by = outside.attachment();
                Requests requests = there(
                        source,
                        walker -> exposure(walker.from(by.tgw(), by.id())
                                .and(Announcements.of(vip, outside, rules, index, owner))));
                yield List.of(requests.path(), back(outside, requests));
            }
            case Source.Attached attached ->
                List.of(there(
                                source,
                                walker -> unverified(
                                        attached, exposure(walker.from(attached.tgw(), attached.attachment()))))
                        .path());
            case Source.Unread(var place) ->
                List.of(unknown(source, Direction.TO_VIP, "it could not be read, " + place.reason()));
            case Source.NotFound _ ->
                List.of(unknown(
                        source,
                        Direction.TO_VIP,
                        "no subnet that was read has these addresses, and no transit gateway routes them out of AWS"));
        };
    }

    private Optional<Isolation.Barrier> barrier(List<Hop> hops) {
        return hops.stream().findFirst().flatMap(hop -> isolation.barrier(hop.table()));
    }

    /**
     * Marks requests that arrive as exposed if their source is isolated from the owner's own address. So are those that leave through a
     * NAT gateway and come back.
     */
    private Ended exposure(Ended end) {
        Verdict verdict = end.verdict();
        boolean comesBack = verdict.kind() == Kind.LEAVES
                && isExposed.test(end.hops().getFirst().table());
        String how = comesBack ? verdict.reason() + " and comes back to " + owner.shown() : verdict.reason();
        return barrier(end.hops())
                .filter(_ -> verdict.kind() == Kind.ARRIVES || comesBack)
                .map(barrier -> new Verdict(
                        Kind.EXPOSED,
                        how + ", although " + barrier + " for that node's own address",
                        List.of(),
                        verdict.conditions()))
                .map(exposed -> new Ended(end.hops(), exposed, end.inspection()))
                .orElse(end);
    }

    private static Ended unverified(Source.Attached source, Ended end) {
        return end.verdict().isFailure()
                ? end
                : new Ended(
                        end.hops(),
                        new Verdict(
                                Kind.UNKNOWN,
                                source.why() + "; from " + source.tgw() + " on: "
                                        + end.verdict().reason()),
                        end.inspection());
    }

    private Requests there(Source source, Function<Walker, Ended> start) {
        Function<TopologyIndex, Ended> walk = in -> start.apply(
                new Walker(in, vip, new WalkTarget.Owner(owner, vip), borders -> filters.there(source, borders)));
        Ended now = walk.apply(index);
        if (barrier(now.hops()).isPresent()) {
            List<String> next = now.verdict().kind() == Kind.EXPOSED
                    ? fixes.against(now.hops().getFirst().table())
                    : List.of();
            Verdict verdict = now.verdict().withoutNext().withNext(next);
            return new Requests(
                    new PacketPath(source, Direction.TO_VIP, now.hops(), verdict, Optional.empty()),
                    inspection(now),
                    walk);
        }
        Ended end = now;
        List<Fix> made = List.of();
        while (made.size() < MOST_FIXES) {
            Optional<Fix> next = nextFix(end, made);
            if (next.isEmpty()) {
                break;
            }
            made = Fixes.plus(made, next.get());
            end = walk.apply(fixes.with(made));
        }
        Verdict verdict = isMisrouted(end) ? now.verdict() : fixes.propose(now.verdict(), made);
        return new Requests(
                new PacketPath(source, Direction.TO_VIP, now.hops(), verdict, wrong(now)), inspection(end), walk);
    }

    private static Optional<Inspection> inspection(Ended end) {
        return isMisrouted(end) ? Optional.empty() : Optional.of(end.inspection());
    }

    /**
     * The next fix for a path: a missing route, or else the source/dest check of an appliance, which is an instance that
     * the owner's own address passes too.
     */
    private Optional<Fix> nextFix(Ended end, List<Fix> made) {
        MissingRoutes missing = new MissingRoutes(fixes.with(made));
        return wrong(end)
                .filter(table -> !ideal.isGuarded(table))
                .<Fix>flatMap(table -> ideal.nextHop(table).flatMap(to -> missing.toVip(table, vip, to)))
                .or(() -> end.hops().reversed().stream()
                        .findFirst()
                        .filter(hop -> ideal.designedHop(hop.table())
                                .filter(to -> to.toString().equals(hop.to()))
                                .isPresent())
                        .flatMap(hop -> fixes.checkOff(hop, made)));
    }

    private Optional<TableId> wrong(Ended end) {
        return isMisrouted(end)
                ? ideal.firstWrong(end.hops().stream()
                        .map(hop -> new UnrestrictedRoutes.Passed(hop.table(), hop.to()))
                        .toList())
                : Optional.empty();
    }

    /** The return path to a source. A reply is routed to the first address of each block; the worst result counts. */
    private PacketPath back(Source.InVpc source, Requests requests) {
        List<PacketPath> ways = new ArrayList<>();
        for (SubnetId subnet : source.subnets()) {
            List<CidrBlock> own = index.subnet(subnet).orElseThrow().blocks();
            source.blocks().stream()
                    .filter(block -> own.stream().anyMatch(it -> it.contains(block)))
                    .forEach(block -> ways.add(new Replies(
                                    requests,
                                    block,
                                    CidrBlock.parse(block.base().toString()),
                                    new WalkTarget.Client(source.vpc(), subnet))
                            .path()));
        }
        return ways.stream()
                .reduce((worst, other) -> other.verdict().isWorseThan(worst.verdict()) ? other : worst)
                .orElseThrow();
    }

    private PacketPath back(Source.OnPremises source, Requests requests) {
        if (source.network().isEmpty()) {
            return unknown(
                    source,
                    Direction.BACK,
                    "the routes of " + source.attachment().tgw()
                            + " do not tell which addresses are there: it is a standby path,"
                            + " has a default route only, or does not propagate. Name the clients by their addresses");
        }
        CidrBlock network = source.network().get();
        return new Replies(requests, network, network, new WalkTarget.OnPremises(source.attachment())).path();
    }

    /** The replies to one block of clients. */
    private final class Replies {
        private final Requests requests;
        private final CidrBlock clients;
        private final CidrBlock to;
        private final WalkTarget goal;

        Replies(Requests requests, CidrBlock clients, CidrBlock to, WalkTarget goal) {
            this.requests = requests;
            this.clients = clients;
            this.to = to;
            this.goal = goal;
        }

        /**
         * The path of the replies, with its fixes. Where there are segments, a route back to clients whose requests do not
         * arrive could only end their isolation.
         */
        PacketPath path() {
            Ended end = walk(index);
            boolean isolated = barrier(requests.path().hops()).isPresent();
            if (!isMisrouted(end)) {
                boolean both = !requests.path().verdict().isFailure()
                        && end.verdict().kind() != Kind.UNKNOWN
                        && requests.path().verdict().kind() != Kind.UNKNOWN;
                Verdict symmetry = both ? symmetry(requests.inspection(), end) : Verdict.passes(List.of());
                Verdict verdict = end.verdict().and(symmetry);
                if (isolated || symmetry.kind() == Kind.ARRIVES) {
                    return path(end, isolated ? verdict.withoutNext() : verdict, Optional.empty());
                }
                return routeForSymmetry(end)
                        .map(route -> path(end, withRoute(verdict, route), Optional.of(route.table())))
                        .orElse(path(end, verdict, Optional.empty()));
            }
            boolean wanted = !isolated && (flat || requests.inspection().isPresent());
            List<Fix> made = wanted ? repair(List.of()).orElse(List.of()) : List.of();
            Stream<TableId> wrong = made.isEmpty()
                    ? end.hops().reversed().stream().map(Hop::table).filter(_ -> wanted)
                    : made.stream()
                            .flatMap(fix -> fix instanceof Fix.Route route ? Stream.of(route.table()) : Stream.empty());
            return path(end, fixes.propose(end.verdict(), made), wrong.findFirst());
        }

        private PacketPath path(Ended end, Verdict verdict, Optional<TableId> wrong) {
            return new PacketPath(requests.path().source(), Direction.BACK, end.hops(), verdict, wrong);
        }

        /** A route that sends the VIP where a table sends the owner's own address, if the requests then pass the firewalls of the replies. */
        private Optional<Fix.Route> routeForSymmetry(Ended replies) {
            MissingRoutes missing = new MissingRoutes(index);
            return requests.path().hops().stream()
                    .flatMap(hop -> ideal.designedHop(hop.table()).stream()
                            .filter(next ->
                                    !next.toString().equals(hop.to()) && missing.hasOnlyWider(hop.table(), vip, vip))
                            .map(next -> missing.route(hop.table(), vip, next)))
                    .filter(route -> {
                        Optional<Inspection> then = inspection(requests.walk().apply(fixes.with(List.of(route))));
                        return then.isPresent() && symmetry(then, replies).kind() == Kind.ARRIVES;
                    })
                    .findFirst();
        }

        /** Adds a missing route to a verdict. Its command is left out if the route would override one to a firewall. */
        private Verdict withRoute(Verdict verdict, Fix.Route route) {
            Verdict named = verdict.explained(route.table() + " needs a route for the VIP to " + route.to()
                    + ", where it sends the node's own address");
            return new Firewalls(index).guards(route.table(), vip) ? named : fixes.propose(named, List.of(route));
        }

        private Ended walk(TopologyIndex in) {
            return new Walker(in, to, goal, borders -> filters.back(clients, borders)).from(owner.subnet());
        }

        private Verdict symmetry(Optional<Inspection> ofRequests, Ended end) {
            return ofRequests.map(it -> it.against(end.inspection(), index)).orElse(Verdict.passes(List.of()));
        }

        /** The fewest fixes that bring replies back through the firewalls of the requests; of equals, those nearest to the clients. */
        private Optional<List<Fix>> repair(List<Fix> made) {
            Ended end = walk(fixes.with(made));
            if (!isMisrouted(end)) {
                Set<String> passed = end.inspection().firewalls().keySet();
                return requests.inspection().stream()
                                .allMatch(it -> it.firewalls().keySet().equals(passed))
                        ? Optional.of(made)
                        : Optional.empty();
            }
            if (made.size() == MOST_FIXES || (end.verdict().kind() == Kind.LOOP && !made.isEmpty())) {
                return Optional.empty();
            }
            MissingRoutes missing = new MissingRoutes(fixes.with(made));
            return end.hops().reversed().stream()
                    .flatMap(hop -> Stream.<Fix>concat(
                            fixes.checkOff(hop, made).stream(),
                            missing.back(hop.table(), requests.path().source(), clients).stream()
                                    .filter(route -> !route.to().toString().equals(hop.to()))))
                    .flatMap(fix -> repair(Fixes.plus(made, fix)).stream())
                    .min(Comparator.comparingInt(List::size));
        }
    }

    private static PacketPath unknown(Source source, Direction direction, String reason) {
        return new PacketPath(source, direction, List.of(), new Verdict(Kind.UNKNOWN, reason), Optional.empty());
    }

    private static boolean isMisrouted(Ended end) {
        return end.verdict().isFailure() && end.verdict().kind() != Kind.BLOCKED;
    }
}

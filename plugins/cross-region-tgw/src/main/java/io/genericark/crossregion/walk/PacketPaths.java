package io.genericark.crossregion.walk;

import io.genericark.aws.CidrBlock;
import io.genericark.crossregion.plan.UnrestrictedRoutes;
import io.genericark.crossregion.topology.AccessRules;
import io.genericark.crossregion.topology.Eni;
import io.genericark.crossregion.topology.PortRange;
import io.genericark.crossregion.topology.SubnetId;
import io.genericark.crossregion.topology.TableId;
import io.genericark.crossregion.topology.TopologyIndex;
import io.genericark.crossregion.walk.PacketPath.Direction;
import io.genericark.crossregion.walk.Verdict.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds the path from each source to a VIP and back: routes, filters, the table to blame, and the commands that help. Pure. */
final class PacketPaths {
    private final TopologyIndex index;
    private final AccessRules rules;
    private final Eni owner;
    private final CidrBlock vip;
    private final UnrestrictedRoutes ideal;
    private final PacketFilters filters;
    private final MissingRoutes missing;

    PacketPaths(TopologyIndex index, AccessRules rules, Eni owner, CidrBlock vip, List<PortRange> ports) {
        this.index = index;
        this.rules = rules;
        this.owner = owner;
        this.vip = vip;
        ideal = new UnrestrictedRoutes(index, owner, vip);
        filters = new PacketFilters(rules, owner, vip, ports);
        missing = new MissingRoutes(index);
    }

    List<PacketPath> of(Source source) {
        Walker walker = new Walker(index, vip, new WalkTarget.Owner(owner), borders -> filters.there(source, borders));
        return switch (source) {
            case Source.InVpc inVpc ->
                List.of(there(source, walker.from(inVpc.subnets().getFirst())), back(inVpc));
            case Source.OnPremises outside -> {
                Walker.Ended end = walker.from(outside.attachment());
                Verdict verdict = end.verdict().and(Announcements.of(vip, outside, rules));
                yield List.of(there(source, new Walker.Ended(end.hops(), verdict)), back(outside));
            }
            case Source.NotFound _ ->
                List.of(unknown(
                        source,
                        Direction.TO_VIP,
                        "no subnet that was read has these addresses, and no transit gateway routes them out of AWS"));
        };
    }

    private PacketPath there(Source source, Walker.Ended end) {
        Optional<TableId> wrong = isMisrouted(end)
                ? ideal.firstWrong(end.hops().stream()
                        .map(hop -> new UnrestrictedRoutes.Passed(hop.table(), hop.to()))
                        .toList())
                : Optional.empty();
        List<String> next = wrong.flatMap(table -> ideal.nextHop(table).map(to -> missing.toVip(table, vip, to)))
                .orElse(List.of());
        return new PacketPath(
                source, Direction.TO_VIP, end.hops(), end.verdict().withNext(next), wrong);
    }

    /** A reply is routed to the first address of each block; the worst result counts. */
    private PacketPath back(Source.InVpc source) {
        List<PacketPath> ways = new ArrayList<>();
        for (SubnetId subnet : source.subnets()) {
            List<CidrBlock> own = index.subnet(subnet).orElseThrow().blocks();
            source.blocks().stream()
                    .filter(block -> own.stream().anyMatch(it -> it.contains(block)))
                    .forEach(block -> ways.add(back(
                            source,
                            block,
                            CidrBlock.parse(block.base().toString()),
                            new WalkTarget.Client(source.vpc(), subnet))));
        }
        return ways.stream()
                .reduce((worst, other) -> other.verdict().isWorseThan(worst.verdict()) ? other : worst)
                .orElseThrow();
    }

    private PacketPath back(Source.OnPremises source) {
        if (source.network().isEmpty()) {
            return unknown(
                    source,
                    Direction.BACK,
                    "the routes of " + source.attachment().tgw()
                            + " do not tell which addresses are there: it is a standby path,"
                            + " has a default route only, or does not propagate. Name the clients by their addresses");
        }
        CidrBlock network = source.network().get();
        return back(source, network, network, new WalkTarget.OnPremises(source.attachment()));
    }

    private PacketPath back(Source source, CidrBlock clients, CidrBlock to, WalkTarget goal) {
        Walker.Ended end = new Walker(index, to, goal, borders -> filters.back(clients, borders)).from(owner.subnet());
        Optional<TableId> wrong = isMisrouted(end) && !end.hops().isEmpty()
                ? Optional.of(end.hops().getLast().table())
                : Optional.empty();
        List<String> next =
                wrong.map(table -> missing.back(table, source, clients)).orElse(List.of());
        return new PacketPath(source, Direction.BACK, end.hops(), end.verdict().withNext(next), wrong);
    }

    private static PacketPath unknown(Source source, Direction direction, String reason) {
        return new PacketPath(source, direction, List.of(), new Verdict(Kind.UNKNOWN, reason), Optional.empty());
    }

    private static boolean isMisrouted(Walker.Ended end) {
        return end.verdict().isFailure() && end.verdict().kind() != Kind.BLOCKED;
    }
}

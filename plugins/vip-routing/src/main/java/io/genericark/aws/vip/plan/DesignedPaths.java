package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteState;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The paths that packets to a node's own address take. They show what the network's designers want for that node: who may reach it,
 * and through which firewalls. For one thread.
 */
final class DesignedPaths {
    private final TopologyIndex index;
    private final Eni node;
    private final Optional<CidrBlock> address;
    private final Hops hops;
    private final Map<TableId, Path> paths = new HashMap<>();

    /** How a path ends. If a packet may take several paths, the end that is listed first here counts. */
    enum End {
        /** The path ends in something that cannot be followed, and that may be a firewall. */
        UNKNOWN,
        /** The path ends at a route that drops packets on purpose. */
        BLACKHOLE,
        /** The path ends for lack of a route, an attachment or an association, or leads to the internet. */
        NOWHERE,
        ARRIVES
    }

    /**
     * The path from one table.
     *
     * @param nextHop its first target, if it has exactly one
     * @param firewalls the VPCs and attachments in which every packet passes a firewall
     */
    record Path(End end, Optional<NextHop> nextHop, Set<String> firewalls) {
        private static Path ending(End end) {
            return new Path(end, Optional.empty(), Set.of());
        }

        private Path or(Path other) {
            return new Path(
                    end.compareTo(other.end) < 0 ? end : other.end,
                    Optional.empty(),
                    firewalls.stream().filter(other.firewalls::contains).collect(Collectors.toSet()));
        }
    }

    /** The paths to the node's address in the family of this VIP. */
    DesignedPaths(TopologyIndex index, Eni node, CidrBlock vip) {
        this.index = index;
        this.node = node;
        address = index.addressOf(node, vip);
        hops = new Hops(index, node, Hops.Unseen.LOST);
    }

    Path of(TableId table) {
        Path known = paths.putIfAbsent(table, Path.ending(End.NOWHERE)); // what a loop finds
        if (known != null) {
            return known;
        }
        Path path = address.map(it -> follow(table, it))
                .orElse(hops.isOfOwner(table) ? delivered() : Path.ending(End.NOWHERE));
        paths.put(table, path);
        return path;
    }

    /** The path straight to the node's interface. */
    Path delivered() {
        return new Path(End.ARRIVES, Optional.of(new NextHop.ToEni(node.id())), Set.of());
    }

    private Path follow(TableId table, CidrBlock to) {
        boolean guarded = index.routeTable(table).isPresent() && new Firewalls(index).guards(table, to);
        if (hops.isOfOwner(table) && !guarded) {
            return delivered();
        }
        return hops.current(table, to).stream()
                .map(nextHop -> follow(table, nextHop, to))
                .reduce(Path::or)
                .orElse(Path.ending(guarded ? End.UNKNOWN : end(table, to)));
    }

    private Path follow(TableId table, NextHop nextHop, CidrBlock to) {
        Optional<String> firewall = hops.firewall(table, nextHop);
        Path rest = hops.next(table, nextHop, to)
                .flatMap(next -> next.stream().map(this::of).reduce(Path::or))
                .orElse(Path.ending(firewall.isPresent() ? End.UNKNOWN : end(table, to)));
        return new Path(
                rest.end(),
                Optional.of(nextHop),
                Stream.concat(firewall.stream(), rest.firewalls().stream()).collect(Collectors.toSet()));
    }

    /** Why the path goes no further than this table. */
    private End end(TableId id, CidrBlock to) {
        Stream<End> inVpc = index.routeTable(id).stream()
                .flatMap(table -> table.taken(to).stream().map(route -> end(table.vpc(), route)));
        Stream<End> inGateway = index.tgwTable(id).stream()
                .flatMap(table -> index.taken(table, to).stream().map(route -> end(table.tgw(), route, to)));
        return Stream.concat(inVpc, inGateway).sorted().findFirst().orElse(End.NOWHERE);
    }

    private End end(VpcId vpc, Route route) {
        boolean unknown = (route.target() instanceof Target.Tgw(var tgw)
                        && (index.tgw(tgw).isEmpty()
                                || index.attachment(vpc, tgw)
                                        .filter(it -> index.hasPolicyTable(tgw, it.id()))
                                        .isPresent())
                        && route.state() == RouteState.ACTIVE)
                || (route.target() instanceof Target.Other other && !other.isExit());
        return unknown ? End.UNKNOWN : End.NOWHERE;
    }

    /**
     * Why a path ends at a gateway's route. A route whose peering was deleted may look like a blackhole on purpose; EC2
     * lists that peering for a while.
     */
    private End end(TgwId tgw, TgwRoute route, CidrBlock to) {
        if (route.drops()) {
            boolean deleted = route.destination().prefix(to) >= nodeVpcPrefix(to)
                    && index.peeringsOf(tgw).stream()
                            .anyMatch(peering -> peering.state() == Attachment.State.GONE
                                    && index.tgw(peering.beyond(tgw).tgw()).isPresent());
            return deleted ? End.NOWHERE : End.BLACKHOLE;
        }
        boolean followed = route.attachments().stream()
                .allMatch(id -> index.attachment(id)
                        .filter(it -> isKnown(tgw, it, route.destination().prefix(to)))
                        .isPresent());
        return followed ? End.NOWHERE : End.UNKNOWN;
    }

    private int nodeVpcPrefix(CidrBlock to) {
        return index.vpc(node.vpc()).stream()
                .flatMap(vpc -> vpc.blocks().stream())
                .filter(block -> block.contains(to))
                .mapToInt(CidrBlock::prefix)
                .min()
                .orElse(0);
    }

    /**
     * Whether it is known where an attachment leads. A default route out of AWS says nothing about the node; a more
     * specific one may lead through a firewall on premises.
     */
    private boolean isKnown(TgwId from, Attachment attachment, int prefix) {
        return switch (attachment) {
            case Attachment.ToVpc to -> index.vpc(to.vpc()).isPresent();
            case Attachment.Peering peering ->
                index.tgw(peering.beyond(from).tgw()).isPresent()
                        && !index.hasPolicyTable(peering.beyond(from).tgw(), peering.id());
            case Attachment.End end ->
                prefix == 0 && (end.kind() == Attachment.Kind.VPN || end.kind() == Attachment.Kind.DIRECT_CONNECT);
        };
    }
}

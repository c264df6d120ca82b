package io.genericark.aws.vip.plan;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Firewalls;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.TgwRoute;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the networks that are isolated from a node, and those of them that reach its VIP all the same. For one thread.
 *
 * <p>A table is isolated if each of its paths to the node's own address ends at a deliberate blackhole or, unless the network is flat,
 * for lack of a route. A path that is broken, or that cannot be followed, isolates nothing.
 */
public final class Isolation {
    private final TopologyIndex index;
    private final Eni node;
    private final CidrBlock vip;
    private final Set<TableId> listed;
    private final Optional<CidrBlock> address;
    private final Optional<AddressTrace> toNode;
    private final Optional<AddressTrace> toNodeThroughNat;
    private final DesignedPaths designed;
    private final Firewalls firewalls;
    private final boolean flat;
    private final Map<TableId, Optional<Barrier>> barriers = new HashMap<>();

    /** The table that keeps packets from the node's own address, and how. */
    public record Barrier(TableId table, Cause cause) {

        /** How a table keeps packets away. */
        public enum Cause {
            BLACKHOLE,
            NO_ROUTE
        }

        @Override
        public String toString() {
            return table + (cause == Cause.BLACKHOLE ? " has a blackhole" : " has no route");
        }
    }

    /** The isolation from this node. The operator allows the {@code listed} tables to route the VIP although they isolate the node. */
    public Isolation(TopologyIndex index, Eni node, CidrBlock vip, Set<TableId> listed) {
        this.index = index;
        this.node = node;
        this.vip = vip;
        this.listed = Set.copyOf(listed);
        address = index.addressOf(node, vip);
        toNode = address.map(it -> new AddressTrace(index, node, it));
        toNodeThroughNat = address.map(it -> AddressTrace.throughNat(index, node, it));
        designed = new DesignedPaths(index, node, vip);
        firewalls = new Firewalls(index);
        flat = firewalls.isFlat();
    }

    /** What isolates a table from the node, if anything does. */
    public Optional<Barrier> barrier(TableId from) {
        return barriers.computeIfAbsent(
                from, _ -> toNode.filter(trace -> !trace.arrives(from)).flatMap(trace -> barrier(from, trace)));
    }

    private Optional<Barrier> barrier(TableId from, AddressTrace trace) {
        List<TableId> passed = trace.tables(from);
        if (entersVpcOfNode(passed)) {
            return Optional.empty();
        }
        List<Optional<Barrier>> ends = trace.ends(from).stream()
                .map(end -> cause(end, address.orElseThrow())
                        .map(cause -> new Barrier(responsible(end, passed), cause))
                        .filter(barrier -> !listed.contains(barrier.table())))
                .toList();
        return ends.isEmpty() || ends.stream().anyMatch(Optional::isEmpty) ? Optional.empty() : ends.getFirst();
    }

    /**
     * The table to blame for a path's end. If a default route has led into an egress VPC, the route is missing in the
     * gateway's table before it.
     */
    private TableId responsible(TableId end, List<TableId> passed) {
        boolean ofEgress =
                index.routeTable(end).filter(it -> !firewalls.areIn(it.vpc())).isPresent();
        return passed.subList(0, passed.indexOf(end)).reversed().stream()
                .filter(table -> ofEgress && index.tgwTable(table).isPresent())
                .findFirst()
                .orElse(end);
    }

    private Optional<Barrier.Cause> cause(TableId id, CidrBlock to) {
        Optional<TgwTable> ofGateway = index.tgwTable(id);
        if (ofGateway.isPresent() && index.taken(ofGateway.get(), to).stream().anyMatch(TgwRoute::drops)) {
            return Optional.of(Barrier.Cause.BLACKHOLE)
                    .filter(_ -> designed.of(id).end() == DesignedPaths.End.BLACKHOLE);
        }
        boolean missing = ofGateway.isPresent()
                ? index.taken(ofGateway.get(), to).stream().allMatch(this::isDefaultOutOfAws)
                : index.routeTable(id).orElseThrow().taken(to).stream()
                        .allMatch(route -> route.target() instanceof Target.Other other && other.isInternet());
        return Optional.of(Barrier.Cause.NO_ROUTE).filter(_ -> missing && !flat);
    }

    private boolean isDefaultOutOfAws(TgwRoute route) {
        return route.destination().blocks().stream().allMatch(block -> block.prefix() == 0)
                && route.attachments().stream()
                        .allMatch(id -> index.attachment(id).orElse(null) instanceof Attachment.End end
                                && (end.kind() == Attachment.Kind.VPN || end.kind() == Attachment.Kind.DIRECT_CONNECT));
    }

    /** The first tables of the isolated networks. */
    public List<TableId> isolated() {
        return firstTables().filter(table -> barrier(table).isPresent()).toList();
    }

    /** The first tables of the isolated networks that reach the VIP in this topology, which differs only in the VIP's routes. */
    public List<TableId> exposedIn(TopologyIndex other) {
        return isolated().stream().filter(exposureIn(other)).toList();
    }

    /**
     * Tests whether the packets of a table reach the VIP in this topology. A path through a NAT gateway counts only if the node's own
     * address has none: otherwise the VIP admits nobody new.
     */
    public Predicate<TableId> exposureIn(TopologyIndex other) {
        AddressTrace direct = new AddressTrace(other, node, vip);
        AddressTrace throughNat = AddressTrace.throughNat(other, node, vip);
        return table -> direct.arrives(table) || (throughNat.arrives(table) && isCutOff(table));
    }

    /** Whether a table does not even reach the node's own address through a NAT gateway. */
    boolean isCutOff(TableId table) {
        return toNodeThroughNat
                .filter(trace -> entersVpcOfNode(trace.tables(table)))
                .isEmpty();
    }

    private boolean entersVpcOfNode(List<TableId> passed) {
        return passed.stream().anyMatch(id -> index.isTableOf(id, node.vpc()));
    }

    /** The tables that get packets from clients, not from another table that was read. */
    private Stream<TableId> firstTables() {
        return Stream.concat(
                index.topology().routeTables().stream()
                        .filter(table -> !index.subnetsOf(table).isEmpty())
                        .filter(table -> index.hasNode(table.vpc()) || !firewalls.isInspectionVpc(table.vpc()))
                        .map(table -> table.id()),
                index.topology().tgwTables().stream()
                        .filter(table -> table.associations().stream()
                                .flatMap(id -> index.attachment(id).stream())
                                .anyMatch(this::hasUnreadClients))
                        .map(TgwTable::id));
    }

    private boolean hasUnreadClients(Attachment attachment) {
        boolean read = switch (attachment) {
            case Attachment.ToVpc to -> index.vpc(to.vpc()).isPresent();
            case Attachment.Peering peering ->
                peering.gateways().stream().allMatch(tgw -> index.tgw(tgw).isPresent());
            case Attachment.End _ -> false;
        };
        return !read && attachment.state() == Attachment.State.AVAILABLE && !firewalls.areBehind(attachment);
    }

    /** The networks whose packets these tables route, for messages. */
    public String networksOf(List<TableId> tables) {
        Stream<String> names = tables.stream()
                .flatMap(id -> Stream.concat(
                        index.routeTable(id).stream().map(table -> table.vpc().value()),
                        index.tgwTable(id).stream()
                                .flatMap(table -> table.associations().stream())
                                .map(this::name)));
        return String.join(", ", names.distinct().sorted().toList());
    }

    private String name(AttachmentId id) {
        return index.attachment(id).orElse(null) instanceof Attachment.ToVpc to
                ? to.vpc().value()
                : id.value();
    }

    /**
     * The gateways' tables in which a new blackhole for the VIP keeps these networks out. Empty if there are none that replace no
     * route and cut off nothing else, whichever node has the VIP.
     *
     * @param other a topology that differs only in the VIP's routes
     * @param exposed the first tables of those networks
     */
    public Optional<List<TableId>> blackholesAgainst(List<TableId> exposed, TopologyIndex other) {
        if (!index.topology().unread().isEmpty()) {
            return Optional.empty(); // they may be clients of a node there
        }
        List<Isolation> ofNodes = index.topology().enis().stream()
                .filter(eni -> eni.node().isPresent())
                .map(eni -> new Isolation(index, eni, vip, listed))
                .toList();
        AddressTrace before = AddressTrace.throughNat(other, node, vip);
        List<TableId> blackholes = new ArrayList<>();
        for (TableId first : exposed) {
            before.tables(first).stream()
                    .filter(table ->
                            other.tgwTable(table).filter(this::lacksVip).isPresent())
                    .filter(table ->
                            ofNodes.stream().allMatch(it -> it.barrier(table).isPresent()))
                    .findFirst()
                    .filter(table -> !blackholes.contains(table))
                    .ifPresent(blackholes::add);
        }
        Topology closed = other.topology();
        for (TableId table : blackholes) {
            closed = AppliedPlan.withBlackhole(closed, table, vip);
        }
        AddressTrace after = AddressTrace.throughNat(new TopologyIndex(closed), node, vip);
        boolean works = exposed.stream().noneMatch(after::arrives)
                && firstTables()
                        .filter(table -> barrier(table).isEmpty() && before.arrives(table))
                        .allMatch(after::arrives);
        return works ? Optional.of(blackholes) : Optional.empty();
    }

    private boolean lacksVip(TgwTable table) {
        return table.routes().stream().allMatch(route -> route.destination().prefix(vip) < vip.prefix());
    }
}

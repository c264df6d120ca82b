package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Role;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.observe.Observation.Link;
import io.genericark.aws.vip.observe.PlaceReader.Contents;
import io.genericark.aws.vip.observe.PlaceReader.Failed;
import io.genericark.aws.vip.observe.PlaceReader.Result;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Attachment.Peering;
import io.genericark.aws.vip.topology.Attachment.ToVpc;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Target;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.UnreadPlace;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.topology.VpcId;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Combines the results of all places into one topology, without what the VIPs cannot pass: transit gateways that no peering connects
 * with those of a node, and VPCs that are not attached to any of the rest. Both are kept if they have a route for a VIP. Pure.
 *
 * <p>If two accounts see the same object, the owner's view is used.
 */
final class TopologyAssembler {

    private final ObservationRequest request;
    private final Map<RegionAccess, Result> results;
    private final Map<RegionAccess, Contents> found = new LinkedHashMap<>();
    private final Optional<Eni> own;
    private final Map<Place, RegionAccess> rights = new TreeMap<>();
    private final Map<AttachmentId, Attachment> attachments = new LinkedHashMap<>();
    private final List<Eni> enis;
    private final List<RouteTable> routeTables;
    private final List<TgwTable> tgwTables;

    TopologyAssembler(ObservationRequest request, Map<RegionAccess, Result> results) {
        this.request = request;
        this.results = new TreeMap<>(
                Comparator.comparing(RegionAccess::toString)); // a role after this node's own rights: it goes before
        this.results.putAll(results);
        this.results.forEach((where, result) -> {
            if (result instanceof Contents contents) {
                found.put(where, contents);
            }
        });
        own = Stream.ofNullable(found.get(request.start()))
                .flatMap(home -> home.enis().stream())
                .filter(eni -> eni.id().equals(request.own()))
                .findFirst();
        found.keySet().forEach(where -> place(where).ifPresent(place -> rights.put(place, where)));
        found.values().stream()
                .flatMap(it -> it.attachments().stream())
                .forEach(it -> attachments.merge(it.id(), it, TopologyAssembler::worse));
        enis = owned(Contents::enis, Eni::id, Eni::place);
        routeTables = owned(Contents::routeTables, RouteTable::id, RouteTable::place);
        tgwTables = owned(Contents::tgwTables, TgwTable::id, table -> new Place("", ""));
    }

    Observation observation() {
        Set<Place> read = rights.keySet();
        Map<UnreadPlace, KitException> unread = unread();
        Set<TgwId> touched = gateways();
        List<Tgw> tgws = owned(Contents::tgws, Tgw::id, Tgw::place).stream()
                .filter(tgw -> touched.contains(tgw.id()) && read.contains(tgw.place()))
                .toList();
        Set<VpcId> vpcs = vpcs(touched);
        Set<TgwId> seen = tgws.stream().map(Tgw::id).collect(Collectors.toSet());
        Topology topology = new Topology(
                List.copyOf(read),
                List.copyOf(unread.keySet()),
                owned(Contents::vpcs, Vpc::id, Vpc::place).stream()
                        .filter(vpc -> vpcs.contains(vpc.id()))
                        .toList(),
                routeTables.stream().filter(table -> vpcs.contains(table.vpc())).toList(),
                enis,
                tgws,
                attachments.values().stream()
                        .filter(it -> it.gateways().stream().anyMatch(touched::contains))
                        .toList(),
                tgwTables.stream().filter(table -> seen.contains(table.tgw())).toList());
        return new Observation(topology, own, link(), rights, Set.of(), unread);
    }

    private Link link() {
        boolean attached = Stream.ofNullable(found.get(request.start()))
                .anyMatch(home -> home.attached().contains(request.own()));
        return attached ? Link.ATTACHED : Link.DETACHED;
    }

    /** The place that a set of credentials belongs to. This node's account is the owner of its interface. */
    private Optional<Place> place(RegionAccess where) {
        return where.role()
                .map(Role::account)
                .or(() -> own.map(eni -> eni.place().account()))
                .map(account -> new Place(where.region(), account));
    }

    private Map<UnreadPlace, KitException> unread() {
        Map<UnreadPlace, KitException> all = new LinkedHashMap<>();
        results.forEach((where, result) -> {
            Optional<String> account = place(where).map(Place::account);
            switch (result) {
                case Failed(KitException why) -> all.put(new UnreadPlace(where.region(), account, why.why()), why);
                case Contents it ->
                    it.gaps()
                            .forEach(gap -> all.put(
                                    new UnreadPlace(where.region(), account, gap.what() + ": " + gap.why()), gap));
            }
        });
        return all;
    }

    private static Attachment worse(Attachment one, Attachment other) {
        return one.state().compareTo(other.state()) < 0 ? other : one;
    }

    /** All objects of a kind, without duplicates: as their owner sees them, if the owner was read. */
    private <K, V> List<V> owned(Function<Contents, List<V>> kind, Function<V, K> id, Function<V, Place> owner) {
        Map<K, V> all = new LinkedHashMap<>();
        found.forEach((where, it) -> {
            Optional<Place> mine = place(where);
            for (V one : kind.apply(it)) {
                if (mine.filter(owner.apply(one)::equals).isPresent()) {
                    all.put(id.apply(one), one);
                } else {
                    all.putIfAbsent(id.apply(one), one);
                }
            }
        });
        return List.copyOf(all.values());
    }

    /** The gateways of the nodes' VPCs, those that peerings connect with them, and those with a route for a VIP. */
    private Set<TgwId> gateways() {
        Set<VpcId> ofNodes = vpcsOfNodes();
        Set<TgwId> reached = attachments.values().stream()
                .filter(it -> it instanceof ToVpc to && ofNodes.contains(to.vpc()))
                .flatMap(it -> it.gateways().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        tgwTables.stream()
                .filter(table -> table.routes().stream()
                        .anyMatch(route -> route.destination().isOfAny(request.vips())))
                .forEach(table -> reached.add(table.tgw()));
        Map<TgwId, Set<TgwId>> peers = new LinkedHashMap<>();
        attachments.values().stream()
                .filter(Peering.class::isInstance)
                .map(Peering.class::cast)
                .forEach(peering -> {
                    TgwId one = peering.requester().tgw();
                    TgwId other = peering.accepter().tgw();
                    peers.computeIfAbsent(one, t -> new LinkedHashSet<>()).add(other);
                    peers.computeIfAbsent(other, t -> new LinkedHashSet<>()).add(one);
                });
        Deque<TgwId> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            peers.getOrDefault(open.remove(), Set.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached;
    }

    private Set<VpcId> vpcs(Collection<TgwId> gateways) {
        Set<VpcId> all = new HashSet<>(vpcsOfNodes());
        attachments.values().stream()
                .filter(it ->
                        it instanceof ToVpc to && gateways.contains(to.tgw()) && to.state() != Attachment.State.GONE)
                .forEach(it -> all.add(((ToVpc) it).vpc()));
        routeTables.stream().filter(table -> mayRoute(table, request.vips())).forEach(table -> all.add(table.vpc()));
        return all;
    }

    /** Whether a table has a route for a VIP, or sends one to something that cannot be followed, such as Cloud WAN. */
    static boolean mayRoute(RouteTable table, List<CidrBlock> vips) {
        return table.routes().stream().anyMatch(route -> route.destination().isOfAny(vips))
                || vips.stream()
                        .flatMap(vip -> table.taken(vip).stream())
                        .anyMatch(route -> route.target() instanceof Target.Other other && !other.isExit());
    }

    private Set<VpcId> vpcsOfNodes() {
        return enis.stream().filter(eni -> eni.node().isPresent()).map(Eni::vpc).collect(Collectors.toSet());
    }
}

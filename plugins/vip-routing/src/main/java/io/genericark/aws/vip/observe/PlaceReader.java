package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Vpc;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRouteTable;

/**
 * Reads one place: everything, or only what writes may have changed since an earlier read. Blocks in each round trip for no longer
 * than one call may take. Used once, by one thread.
 */
final class PlaceReader {

    private static final Set<String> EXISTING = Set.of("available", "modifying", "pending");

    private final ObservationRequest request;
    private final RegionAccess where;
    private final Ec2Reads ec2;
    private final Duration oneCall;
    private final RouteDetails details;

    /** The result of reading one place. */
    sealed interface Result {}

    /**
     * It could not be read.
     *
     * @param silent whether finding that out took most of the time of a call
     */
    record Failed(KitException why, boolean silent) implements Result {}

    /**
     * It was read completely.
     *
     * @param enis the interfaces of nodes, and those of firewalls, and those that routes of the VIPs point to
     * @param attached those of them that are attached to an instance
     * @param unreadable tables of transit gateways with more routes than EC2 returns, and none for a VIP
     */
    record Contents(
            List<Vpc> vpcs,
            List<RouteTable> routeTables,
            List<Eni> enis,
            Set<EniId> attached,
            List<Tgw> tgws,
            List<Attachment> attachments,
            List<TgwTable> tgwTables,
            List<TableId> unreadable)
            implements Result {

        private Set<String> allTgwTables() {
            return Stream.concat(tgwTables.stream().map(TgwTable::id), unreadable.stream())
                    .map(TableId::value)
                    .collect(Collectors.toSet());
        }

        /** The interfaces that do not belong to nodes: those of firewalls, and others to which routes of the VIPs point. */
        private Set<EniId> foreignEnis() {
            return enis.stream()
                    .filter(eni -> eni.node().isEmpty())
                    .map(Eni::id)
                    .collect(Collectors.toSet());
        }

        private Set<String> prefixLists() {
            return routes().flatMap(route -> route.destination() instanceof Destination.PrefixList(var id, var _)
                            ? Stream.of(id)
                            : Stream.empty())
                    .collect(Collectors.toSet());
        }

        private Stream<Route> routes() {
            return routeTables.stream().flatMap(table -> table.routes().stream());
        }
    }

    PlaceReader(ObservationRequest request, RegionAccess where, Ec2Calls calls) {
        this.request = request;
        this.where = where;
        ec2 = Ec2Reads.withinOneCall(calls);
        oneCall = calls.bounds().attempt();
        details = new RouteDetails(ec2, request.vips());
    }

    /**
     * Reads everything that can be listed, the routes of each transit gateway table, the interfaces to which routes of the VIPs point,
     * and the prefix lists that routes use. Objects known from an earlier read are requested together with the lists, in one round
     * trip. New ones take a second round trip, and tables with more than a thousand routes a third.
     *
     * @param before the result of an earlier read
     * @param discovered receives the regions that peerings reach, after the first round trip
     * @throws KitException why the place could not be read
     */
    Contents everything(Optional<Contents> before, Consumer<String> discovered) throws KitException {
        CallBatch first = new CallBatch();
        var vpcs = first.add("the VPCs in " + where, ec2::vpcs);
        var subnets = first.add("the subnets in " + where, ec2::subnets);
        var routeTables = first.add("the route tables in " + where, ec2::routeTables);
        var tgws = first.add("the transit gateways in " + where, ec2::transitGateways);
        var attachments = first.add("the attachments in " + where, ec2::attachments);
        var vpcAttachments = first.add("the attachments of VPCs in " + where, ec2::vpcAttachments);
        var peerings = first.add("the peerings in " + where, ec2::peerings);
        var tgwTables = first.add("the tables of transit gateways in " + where, ec2::transitTables);
        Interfaces interfaces = new Interfaces(request, where, ec2);
        interfaces.request(first, before.map(Contents::foreignEnis).orElse(Set.of()));
        details.attemptPrefixLists(first, before.map(Contents::prefixLists).orElse(Set.of()));
        details.attemptTables(first, before.map(Contents::allTgwTables).orElse(Set.of()));
        first.make(oneCall);

        peerings.get().stream()
                .flatMap(TopologyMapper::sides)
                .filter(side -> side.transitGatewayId() != null)
                .forEach(side -> discovered.accept(side.region()));
        List<TransitGatewayRouteTable> existing = tgwTables.get().stream()
                .filter(table -> EXISTING.contains(String.valueOf(table.stateAsString())))
                .toList();
        List<String> ids = existing.stream()
                .map(TransitGatewayRouteTable::transitGatewayRouteTableId)
                .toList();
        CallBatch second = new CallBatch();
        details.requestTables(second, ids);
        interfaces.requestTargets(second, routeTables.get());
        details.requestPrefixLists(second, routeTables.get());
        second.make(oneCall);

        CallBatch third = new CallBatch();
        details.requestLongTables(third, ids);
        third.make(oneCall);

        var routes = details.routes(ids);
        TopologyMapper mapper = new TopologyMapper(ec2.ec2().region(), details.prefixLists(routes.values()));
        return new Contents(
                vpcs.get().stream().map(vpc -> mapper.vpc(vpc, subnets.get())).toList(),
                routeTables.get().stream().map(mapper::routeTable).toList(),
                interfaces.enis(mapper),
                interfaces.attached(),
                tgws.get().stream()
                        .filter(tgw -> EXISTING.contains(String.valueOf(tgw.stateAsString())))
                        .map(tgw -> mapper.tgw(tgw, attachments.get()))
                        .toList(),
                TopologyMapper.attachments(vpcAttachments.get(), peerings.get(), attachments.get()),
                existing.stream()
                        .flatMap(table -> Stream.ofNullable(routes.get(table.transitGatewayRouteTableId()))
                                .map(its -> mapper.tgwTable(table, attachments.get(), its)))
                        .toList(),
                unreadable(ids, routes));
    }

    /**
     * Reads what writes may have changed: routes, and in this node's own place also interfaces. Takes one round trip, unless routes
     * point to something new.
     *
     * @param before the result of an earlier read, which provides the rest
     * @throws KitException why the place could not be read
     */
    Contents routes(Contents before) throws KitException {
        List<String> ids =
                before.tgwTables().stream().map(table -> table.id().value()).toList();
        Optional<Interfaces> interfaces =
                where.equals(request.start()) ? Optional.of(new Interfaces(request, where, ec2)) : Optional.empty();
        CallBatch first = new CallBatch();
        var routeTables = first.add("the route tables in " + where, ec2::routeTables);
        interfaces.ifPresent(here -> here.request(first, before.foreignEnis()));
        details.attemptPrefixLists(first, before.prefixLists());
        details.requestTables(first, ids);
        first.make(oneCall);

        CallBatch second = new CallBatch();
        interfaces.ifPresent(here -> here.requestTargets(second, routeTables.get()));
        details.requestPrefixLists(second, routeTables.get());
        details.requestLongTables(second, ids);
        second.make(oneCall);

        var routes = details.routes(ids);
        TopologyMapper mapper = new TopologyMapper(ec2.ec2().region(), details.prefixLists(routes.values()));
        return new Contents(
                before.vpcs(),
                routeTables.get().stream().map(mapper::routeTable).toList(),
                interfaces.map(here -> here.enis(mapper)).orElse(before.enis()),
                interfaces.map(Interfaces::attached).orElse(before.attached()),
                before.tgws(),
                before.attachments(),
                before.tgwTables().stream()
                        .flatMap(
                                table -> Stream.ofNullable(routes.get(table.id().value()))
                                        .map(its -> table.with(mapper.routes(its))))
                        .toList(),
                Stream.concat(before.unreadable().stream(), unreadable(ids, routes).stream())
                        .toList());
    }

    private static List<TableId> unreadable(List<String> tables, Map<String, ?> routes) {
        return tables.stream()
                .filter(table -> !routes.containsKey(table))
                .map(TableId::new)
                .toList();
    }
}

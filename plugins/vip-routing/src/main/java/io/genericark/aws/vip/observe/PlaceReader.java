package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Route;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwTable;
import io.genericark.aws.vip.topology.Vpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads what the VIPs can pass in one place: all of it, or only what writes may have changed since an earlier read. Blocks. The calls without
 * which the place is unread have all of the time. Any other call that is slow is given up, so that it holds up no other route. Used once, by one thread.
 */
final class PlaceReader {

    private final ObservationRequest request;
    private final RegionAccess where;
    private final Ec2Reads ec2;
    private final Purpose purpose;
    private final Supplier<Duration> timeLeft;
    private final Duration patience;
    private final Runnable answered;
    private final RouteDetails details;
    private final Vpcs vpcs;
    private final Interfaces interfaces;
    private Duration slowestBefore = Duration.ZERO;
    private Duration slowest = Duration.ZERO;

    /** The result of reading one place. */
    sealed interface Result {}

    /** The place could not be read. */
    record Failed(KitException why) implements Result {}

    /**
     * It was read.
     *
     * @param enis the interfaces of nodes, and those of firewalls, and those that routes of the VIPs point to
     * @param attached those of them that are attached to an instance
     * @param gaps why some VPCs, gateways or tables are left out
     * @param slowest the time of the slowest call
     */
    record Contents(
            List<Vpc> vpcs,
            List<RouteTable> routeTables,
            List<Eni> enis,
            Set<EniId> attached,
            List<Tgw> tgws,
            List<Attachment> attachments,
            List<TgwTable> tgwTables,
            List<KitException> gaps,
            Duration slowest)
            implements Result {

        /** Whether another read would find no more. */
        boolean isComplete() {
            return gaps.stream().noneMatch(gap -> gap.kind() == KitException.Kind.TRANSIENT);
        }

        private Set<String> allTgwTables() {
            return tgwTables.stream().map(table -> table.id().value()).collect(Collectors.toSet());
        }

        private Set<String> vpcIds() {
            return vpcs.stream().map(vpc -> vpc.id().value()).collect(Collectors.toSet());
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

    /**
     * Prepares one read.
     *
     * @param patience how long the calls that can be given up may take at least
     * @param answered runs after each round trip
     */
    PlaceReader(
            ObservationRequest request,
            RegionAccess where,
            Ec2Calls calls,
            Purpose purpose,
            Supplier<Duration> timeLeft,
            Duration patience,
            Runnable answered) {
        this.request = request;
        this.where = where;
        this.purpose = purpose;
        this.timeLeft = timeLeft;
        this.patience = patience;
        this.answered = answered;
        ec2 = new Ec2Reads(calls);
        details = new RouteDetails(ec2, request.vips());
        vpcs = new Vpcs(where, ec2);
        interfaces = new Interfaces(request, where, ec2);
    }

    /**
     * Reads the nodes' interfaces and the gateways, then their VPCs and routes, then what those routes name. Objects known from an earlier read
     * are requested at once, so it takes one round trip if nothing is new.
     *
     * @param before the result of an earlier read
     * @param discovered receives the regions that peerings reach, after the first round trip
     * @throws KitException why the place could not be read
     */
    Contents everything(Optional<Contents> before, Consumer<String> discovered) throws KitException {
        CallBatch batch = new CallBatch();
        interfaces.request(batch, before.map(Contents::foreignEnis).orElse(Set.of()));
        if (purpose == Purpose.SNAPSHOT) {
            vpcs.searchAll(batch);
        } else {
            vpcs.search(batch, request.vips());
        }
        Gateways gateways = new Gateways(
                batch,
                isOwn() && purpose != Purpose.SNAPSHOT ? CallBatch.Need.OPTIONAL : CallBatch.Need.REQUIRED,
                where,
                ec2);
        if (before.isPresent()) {
            vpcs.request(batch, before.get().vpcIds());
            attemptKnown(batch, before.get());
        }
        make(batch);
        gateways.peers().forEach(side -> discovered.accept(side.region()));

        List<TgwTable> tables = gateways.tables();
        Set<String> wanted = Stream.concat(
                        interfaces.vpcsOfNodes(),
                        vpcs.found().stream()
                                .map(mapper()::routeTable)
                                .filter(table -> TopologyAssembler.mayRoute(table, request.vips()))
                                .map(table -> table.vpc().value()))
                .collect(Collectors.toCollection(TreeSet::new));
        Set<String> connected = new HashSet<>(gateways.connected(wanted));
        // a role does not see the tag of a node in a subnet that its account has shared
        Predicate<String> isConnected = tgw -> where.role().isPresent() || connected.contains(tgw);
        do {
            batch = new CallBatch();
            requestRoutes(batch, tables);
            withRoutes(tables)
                    .filter(table -> table.routes().stream()
                            .anyMatch(route -> route.destination().isOfAny(request.vips())))
                    .forEach(table -> connected.add(table.tgw().value()));
            gateways.vpcsOf(isConnected).forEach(wanted::add);
            details.requestLists(batch, vpcs.tables(wanted));
            vpcs.request(batch, wanted);
            interfaces.requestTargets(batch, vpcs.tables(wanted));
        } while (make(batch));

        TopologyMapper mapper = mapper();
        return completed(
                new Contents(
                        vpcs.vpcs(mapper).stream()
                                .filter(vpc -> wanted.contains(vpc.id().value()))
                                .toList(),
                        List.of(),
                        interfaces.enis(mapper),
                        interfaces.attached(),
                        gateways.tgws(mapper),
                        gateways.attachments(),
                        tables,
                        gateways.failure().stream().toList(),
                        slowest),
                isConnected);
    }

    /**
     * Reads what writes may have changed: routes, and in this node's own place also interfaces. Takes one round trip, unless routes
     * point to something new.
     *
     * @param before the result of an earlier read, which provides the rest
     * @throws KitException why the place could not be read
     */
    Contents routes(Contents before) throws KitException {
        CallBatch batch = new CallBatch();
        vpcs.requestTables(batch, before.vpcIds());
        if (isOwn()) {
            interfaces.request(batch, before.foreignEnis());
        }
        attemptKnown(batch, before);
        while (make(batch)) {
            batch = new CallBatch();
            requestRoutes(batch, before.tgwTables());
            details.requestLists(batch, vpcs.tables(before.vpcIds()));
            if (isOwn()) {
                interfaces.requestTargets(batch, vpcs.tables(before.vpcIds()));
            }
        }
        return completed(
                new Contents(
                        before.vpcs(),
                        List.of(),
                        isOwn() ? interfaces.enis(mapper()) : before.enis(),
                        isOwn() ? interfaces.attached() : before.attached(),
                        before.tgws(),
                        before.attachments(),
                        before.tgwTables(),
                        before.gaps(),
                        before.slowest()),
                _ -> true);
    }

    private void attemptKnown(CallBatch batch, Contents before) {
        slowestBefore = before.slowest();
        details.attempt(batch, before.allTgwTables(), before.prefixLists());
    }

    private void requestRoutes(CallBatch batch, List<TgwTable> tables) {
        tables.forEach(table -> details.requestRoutes(batch, table.id().value()));
    }

    /** Makes a round trip; false if nothing was left to ask. */
    private boolean make(CallBatch batch) throws KitException {
        if (batch.isEmpty()) {
            return false;
        }
        Duration left = timeLeft.get();
        Duration wanted = Collections.max(List.of(patience, slowestBefore.multipliedBy(2), slowest.multipliedBy(2)));
        Duration grace = Collections.min(List.of(wanted, left.dividedBy(2)));
        slowest = Collections.max(List.of(slowest, batch.make(ec2.ec2().bounds().scheduler(), left, grace)));
        answered.run();
        return true;
    }

    /**
     * Adds the routes. Leaves out the gateways' tables that could not be read, and the VPCs with an unreadable prefix list, which may lead to a
     * firewall. This node's own VPC stays: there, the local route decides the path to the node.
     */
    private Contents completed(Contents lists, Predicate<String> isConnected) throws KitException {
        List<KitException> gaps = new ArrayList<>(lists.gaps());
        lists.tgwTables().stream()
                .filter(table -> !table.associations().isEmpty()
                        && isConnected.test(table.tgw().value()))
                .forEach(table -> details.failure(table.id().value()).ifPresent(gaps::add));
        TopologyMapper mapper = mapper();
        Set<String> kept = new HashSet<>(lists.vpcIds());
        for (var table : vpcs.tables(kept)) {
            Optional<KitException> failure = details.listFailure(table);
            if (failure.isEmpty()) {
                continue;
            }
            gaps.add(failure.get());
            if (lists.enis().stream()
                    .noneMatch(eni ->
                            eni.id().equals(request.own()) && eni.vpc().value().equals(table.vpcId()))) {
                kept.remove(table.vpcId());
            } else if (vpcs.tables(Set.of(table.vpcId())).stream()
                    .noneMatch(it -> TopologyAssembler.mayRoute(mapper.routeTable(it), request.vips()))) {
                throw failure.get(); // only that list could tell whether a VIP arrives here
            }
        }
        return new Contents(
                lists.vpcs().stream()
                        .filter(vpc -> kept.contains(vpc.id().value()))
                        .toList(),
                vpcs.tables(kept).stream().map(mapper::routeTable).toList(),
                lists.enis(),
                lists.attached(),
                lists.tgws(),
                lists.attachments(),
                withRoutes(lists.tgwTables())
                        .filter(table -> details.failure(table.id().value()).isEmpty())
                        .toList(),
                gaps,
                lists.slowest());
    }

    private Stream<TgwTable> withRoutes(List<TgwTable> tables) {
        TopologyMapper mapper = mapper();
        return tables.stream()
                .map(table -> mapper.withRoutes(table, details.routes(table.id().value())));
    }

    private TopologyMapper mapper() {
        return new TopologyMapper(where.region(), details.prefixLists());
    }

    private boolean isOwn() {
        return where.equals(request.start());
    }
}

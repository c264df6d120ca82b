package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.KnownRoutes.VipRoute;
import io.genericark.aws.vip.topology.Destination.PrefixList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The observed state.
 *
 * @param region the region of everything below
 * @param own the network interface to which the VIPs should be routed
 * @param vpcBlocks the IPv4 and IPv6 blocks of that interface's VPC
 * @param tables all route tables of that VPC
 * @param lost the routes that some of them no longer have
 */
record ObservedRoutes(String region, Interface own, List<CidrBlock> vpcBlocks, List<Table> tables, Set<VipRoute> lost) {

    /** Creates an observation that has no earlier one to compare with. */
    ObservedRoutes(String region, Interface own, List<CidrBlock> vpcBlocks, List<Table> tables) {
        this(region, own, vpcBlocks, tables, Set.of());
    }

    /** Whether a network interface drops packets that are not addressed to it. */
    enum SourceDestCheck {
        ON,
        OFF
    }

    /** Whether a route to an interface can deliver. */
    enum Attachment {
        ATTACHED,
        DETACHED,
        /** There is no such interface. */
        GONE
    }

    /**
     * A network interface.
     *
     * @param vpc its VPC; empty if it no longer exists
     * @param account its owner; empty if it no longer exists
     */
    record Interface(EniId id, String vpc, String account, SourceDestCheck sourceDestCheck, Attachment attachment) {
        /** An interface that does not exist. */
        static Interface gone(EniId id) {
            return new Interface(id, "", "", SourceDestCheck.OFF, Attachment.GONE);
        }
    }

    /** What uses a table: subnets, or a gateway for traffic that enters the VPC. */
    enum Use {
        SUBNETS,
        GATEWAY
    }

    /**
     * A route table.
     *
     * @param account its owner
     * @param users the subnets or the gateway, for messages
     * @param routes its routes; one for each entry of a prefix list that leads to an interface
     * @param unreadLists why such lists could not be read
     */
    record Table(
            TableId id,
            String account,
            Use use,
            String users,
            Map<String, String> tags,
            List<Route> routes,
            List<KitException> unreadLists) {
        /** The {@link #users} of a table without any association, and of the main table without another one. */
        static final String UNUSED = "no subnet";

        static final String MAIN = "main";

        /** Orders routes for the same block as AWS prefers them: a static one first, then one for a prefix list. */
        private static final Comparator<Route> PREFERRED_FIRST = Comparator.comparing(Route::origin)
                .thenComparing(route -> route.list().isPresent());

        Table(TableId id, String account, Use use, String users, Map<String, String> tags, List<Route> routes) {
            this(id, account, use, users, tags, routes, List.of());
        }

        Table {
            tags = Map.copyOf(tags);
            routes = List.copyOf(routes);
        }

        /** Whether any packets can take this table. */
        boolean isAssociated() {
            return !users.equals(UNUSED);
        }

        /** The route for exactly this block. */
        Optional<Route> route(CidrBlock destination) {
            return routes.stream()
                    .filter(route -> route.destination().equals(destination))
                    .min(PREFERRED_FIRST);
        }

        /** The route that a packet to this address takes. */
        Optional<Route> longestMatch(CidrBlock address) {
            return routes.stream()
                    .filter(route -> route.destination().contains(address))
                    .min(Comparator.<Route>comparingInt(
                                    route -> -route.destination().prefix())
                            .thenComparing(PREFERRED_FIRST));
        }
    }

    record Route(CidrBlock destination, Target target, State state, Origin origin, Optional<PrefixList> list) {
        Route(CidrBlock destination, Target target, State state, Origin origin) {
            this(destination, target, state, origin, Optional.empty());
        }

        /** A static route. */
        Route(CidrBlock destination, Target target, State state) {
            this(destination, target, state, Origin.STATIC);
        }

        Route to(EniId eni) {
            return new Route(destination, new Target.Eni(eni), State.ACTIVE, origin, list);
        }

        /** The destination by which EC2 knows it. */
        String name() {
            return list.map(PrefixList::id).orElse(destination.toString());
        }

        @Override
        public String toString() {
            return state == State.BLACKHOLE ? target + " (blackhole)" : target.toString();
        }
    }

    /** How a route was added to its table. */
    enum Origin {
        /** Created by a user, or by AWS together with the table. */
        STATIC,
        /** Announced by a gateway or a VPC Route Server; nobody else can replace it. */
        PROPAGATED
    }

    /** Whether AWS delivers to the target. A blackhole is a target that is deleted or detached. */
    enum State {
        ACTIVE,
        BLACKHOLE
    }

    /** The target of a route. */
    sealed interface Target {
        record Eni(EniId id) implements Target {
            @Override
            public String toString() {
                return id.value();
            }
        }

        /** Anything else: gateway, transit gateway, peering, endpoint, {@code local}. */
        record Foreign(String id) implements Target {
            @Override
            public String toString() {
                return id;
            }
        }
    }

    ObservedRoutes {
        vpcBlocks = List.copyOf(vpcBlocks);
        tables = tables.stream().sorted(Comparator.comparing(Table::id)).toList();
        lost = Set.copyOf(lost);
    }

    /** A copy that knows these routes as lost: an earlier observation had them. */
    ObservedRoutes without(Set<VipRoute> routes) {
        return new ObservedRoutes(region, own, vpcBlocks, tables, routes);
    }

    /** Whether a table had a route for this VIP. */
    boolean hasLost(Table table, CidrBlock vip) {
        return lost.contains(new VipRoute(table.id().value(), vip));
    }

    /** The routes of all tables for these VIPs. */
    Set<VipRoute> routes(List<CidrBlock> vips) {
        return vips.stream()
                .flatMap(vip -> tables.stream()
                        .filter(table -> table.route(vip).isPresent())
                        .map(table -> new VipRoute(table.id().value(), vip)))
                .collect(Collectors.toSet());
    }
}

package io.genericark.routetable;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.KnownRoutes.VipRoute;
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

    /** The same without earlier observations to compare with. */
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
     * @param routes its routes by address, without those for prefix lists
     */
    record Table(TableId id, String account, Use use, String users, Map<String, String> tags, List<Route> routes) {
        Table {
            tags = Map.copyOf(tags);
            routes = List.copyOf(routes);
        }

        /** The route for exactly this block; AWS prefers a static one to a propagated one. */
        Optional<Route> route(CidrBlock destination) {
            return routes.stream()
                    .filter(route -> route.destination().equals(destination))
                    .min(Comparator.comparing(Route::origin));
        }

        /** The route that a packet to this address takes. */
        Optional<Route> longestMatch(CidrBlock address) {
            return routes.stream()
                    .filter(route -> route.destination().contains(address))
                    .max(Comparator.comparingInt(route -> route.destination().prefix()));
        }
    }

    record Route(CidrBlock destination, Target target, State state, Origin origin) {
        /** A static route. */
        Route(CidrBlock destination, Target target, State state) {
            this(destination, target, state, Origin.STATIC);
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

    /** The same, knowing that these routes were there before. */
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

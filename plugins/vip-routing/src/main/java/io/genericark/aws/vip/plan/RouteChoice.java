package io.genericark.aws.vip.plan;

import io.genericark.aws.vip.topology.TableId;
import java.util.List;
import java.util.Set;

/**
 * How a table routes a VIP to the active node.
 *
 * @param nextHops its targets; exactly one unless they are kept
 * @param next the next tables, all of which reach the node; none if it is reached already
 * @param firewalls the VPCs and attachments in which every packet from here passes a firewall
 * @param stage higher than that of each table in {@code next}
 */
record RouteChoice(List<NextHop> nextHops, Basis basis, List<TableId> next, Set<String> firewalls, int stage) {

    /** Why the table has these targets. */
    enum Basis {
        /** The planner has chosen the next hops; they are written unless the table already has them. */
        CHOSEN,
        /** The next hops are those of the table's current route, which may be a wider one. Nothing is written. */
        KEPT
    }

    RouteChoice {
        nextHops = List.copyOf(nextHops);
        next = List.copyOf(next);
        firewalls = Set.copyOf(firewalls);
    }
}

package io.genericark.routetable;

import io.genericark.api.Plannable.Step;
import io.genericark.aws.Change;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;

/** One write of this kit. */
sealed interface RouteChange extends Change {

    String region();

    /** Points an existing route of the VIP to another interface. */
    record ReplaceRoute(String region, TableId table, CidrBlock vip, ObservedRoutes.Route from, EniId to)
            implements RouteChange {
        @Override
        public Step step() {
            return new Step(
                    target(region, table, from.name()),
                    from + " -> " + to,
                    from.target().equals(new ObservedRoutes.Target.Eni(to))
                            ? REWRITE
                            : table + " routes " + from.name() + " to " + from + " instead of this node's " + to);
        }
    }

    /** Creates a route in a table that has none for the VIP. */
    record CreateRoute(String region, TableId table, CidrBlock vip, EniId to) implements RouteChange {
        @Override
        public Step step() {
            return new Step(
                    target(region, table, vip.toString()),
                    "no route -> " + to,
                    table + " has no route for " + vip + ", and create-missing is on");
        }
    }

    /** Stops the interface from dropping packets that are addressed to the VIP. */
    record SwitchOffSourceDestCheck(String region, EniId eni) implements RouteChange {
        @Override
        public Step step() {
            return new Step(
                    region + " " + eni,
                    "source/dest check on -> off",
                    "the source/dest check of " + eni + " is on, so AWS drops packets to the VIP");
        }
    }

    private static String target(String region, TableId table, String destination) {
        return region + " " + table + " " + destination;
    }
}

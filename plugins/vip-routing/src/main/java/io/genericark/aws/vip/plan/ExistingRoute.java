package io.genericark.aws.vip.plan;

import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.RouteState;

/** The route that a table has for exactly one VIP. */
sealed interface ExistingRoute {

    /** The table has no route for the VIP. */
    record None() implements ExistingRoute {}

    /**
     * A route that may be overwritten.
     *
     * @param shown its target, for messages
     */
    record Ours(Destination destination, NextHop nextHop, String shown, RouteState state) implements ExistingRoute {
        boolean isTo(NextHop wanted) {
            return nextHop.equals(wanted) && (state == RouteState.ACTIVE || nextHop instanceof NextHop.ToEni);
        }

        boolean isBlackholeTo(EniId eni) {
            return state == RouteState.BLACKHOLE && nextHop.equals(new NextHop.ToEni(eni));
        }
    }

    /**
     * A route that is never changed.
     *
     * @param kind FOREIGN or AMBIGUOUS
     * @param why the reason, in a clause whose subject is the table
     */
    record Kept(PlanFinding.Kind kind, String why) implements ExistingRoute {}
}

package io.genericark.aws.vip.plan;

import io.genericark.api.Plannable.Step;
import io.genericark.aws.Change;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Destination;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.TableId;
import java.util.List;
import java.util.Optional;

/** One write. */
public sealed interface VipChange extends Change {

    Place place();

    /** Changes of a lower stage come first; those of the same stage are independent. */
    int stage();

    /** The API operation. */
    String operation();

    /**
     * Changes the target of a route, or creates the route.
     *
     * @param destination the destination of the route: the VIP, or a prefix list that contains nothing else
     * @param from the current target; empty if there is no route
     * @param necessity NEEDED if the active node's region is out of service without it, else DEFERRABLE
     * @param after the targets of the next tables on the path, if this plan changes them, too: written before them, this change
     *     could create a loop
     */
    record RouteChange(
            Place place,
            TableId table,
            Destination destination,
            Optional<String> from,
            NextHop to,
            int stage,
            Necessity necessity,
            List<String> after,
            String why)
            implements VipChange {

        public RouteChange {
            after = List.copyOf(after);
        }

        @Override
        public Step step() {
            return new Step(target(place, table, destination), from.orElse("no route") + " -> " + to, why);
        }

        static String target(Place place, TableId table, Destination destination) {
            return place.region() + " " + table + " " + destination;
        }

        @Override
        public String operation() {
            if (!(to instanceof NextHop.ToAttachment)) {
                return from.isPresent() ? "ReplaceRoute" : "CreateRoute";
            }
            if (destination instanceof Destination.PrefixList) {
                return "ModifyTransitGatewayPrefixListReference";
            }
            return from.isPresent() ? "ReplaceTransitGatewayRoute" : "CreateTransitGatewayRoute";
        }
    }

    /** Stops the interface from dropping packets that are addressed to the VIP. */
    record SourceDestCheckOff(Place place, EniId eni) implements VipChange {
        @Override
        public int stage() {
            return 0;
        }

        @Override
        public Step step() {
            return new Step(
                    place.region() + " " + eni,
                    "source/dest check on -> off",
                    "the source/dest check of " + eni + " is on, so AWS drops packets to the VIP");
        }

        @Override
        public String operation() {
            return "ModifyNetworkInterfaceAttribute";
        }
    }
}

package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.GatewayId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;

/** The target of a route. AWS turns an instance target into that instance's interface, and so does this world. */
public sealed interface RouteTarget {

    /** The VPC itself: the local route that every table has. */
    record Local() implements RouteTarget {
        @Override
        public String toString() {
            return "local";
        }
    }

    record Eni(EniId id) implements RouteTarget {
        @Override
        public String toString() {
            return id.value();
        }
    }

    /** An internet gateway. */
    record Gateway(GatewayId id) implements RouteTarget {
        @Override
        public String toString() {
            return id.value();
        }
    }

    record Firewall(ResourceId.FirewallEndpointId id) implements RouteTarget {
        @Override
        public String toString() {
            return id.value();
        }
    }

    /** A NAT gateway, with the interface from whose subnet and address packets go on. */
    record Nat(String id, EniId eni) implements RouteTarget {
        @Override
        public String toString() {
            return id;
        }
    }

    record VpcPeering(VpcPeeringId id) implements RouteTarget {
        @Override
        public String toString() {
            return id.value();
        }
    }

    record TransitGateway(TransitGatewayId id) implements RouteTarget {
        @Override
        public String toString() {
            return id.value();
        }
    }
}

package io.genericark.privateip;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.util.List;
import java.util.Optional;

/**
 * The observed state.
 *
 * @param own the network interface that should have the address
 */
record ObservedInterface(String region, Interface own, Location location, Metadata metadata) {

    /**
     * A network interface.
     *
     * @param addresses all its IPv4 addresses, including the primary one
     * @param managed whether an AWS service, such as a load balancer, manages it
     */
    record Interface(
            EniId id,
            String account,
            String vpc,
            String subnet,
            String mac,
            IpAddress primary,
            List<IpAddress> addresses,
            Optional<String> instance,
            boolean managed) {

        Interface {
            addresses = List.copyOf(addresses);
        }

        @Override
        public String toString() {
            return id + instance.map(it -> " of " + it).orElse("");
        }
    }

    /** Where the address is, according to EC2. */
    sealed interface Location {
        /** The address is on this node's interface. */
        record Here() implements Location {}

        /**
         * The address is on another interface of the VPC, or on none.
         *
         * @param subnet the block of this node's subnet
         */
        record Elsewhere(CidrBlock subnet, Optional<Interface> holder) implements Location {}
    }

    /** What the metadata service says about this node's interface. */
    sealed interface Metadata {
        /** The addresses that the metadata service lists for the interface; none if it does not belong to this instance. */
        record Addresses(List<IpAddress> listed) implements Metadata {}

        /** The service did not answer. */
        record Unreadable(String why) implements Metadata {}

        /** A check does not ask: the metadata lags behind, and says nothing more than EC2 once a move is complete. */
        record Skipped() implements Metadata {}
    }
}

package io.genericark.elasticip;

import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The observed state.
 *
 * @param region the region of everything below
 * @param own the network interface with which the address should be associated
 * @param addresses the Elastic IPs that may match the parameter
 * @param known the allocation for which the parameter stood before, if that is known
 */
record ObservedAddresses(String region, Interface own, List<Address> addresses, Optional<String> known) {

    /** Creates an observation that knows of no earlier one. */
    ObservedAddresses(String region, Interface own, List<Address> addresses) {
        this(region, own, addresses, Optional.empty());
    }

    ObservedAddresses {
        addresses = List.copyOf(addresses);
    }

    /** A copy that knows which allocation was meant before. */
    ObservedAddresses knowing(Optional<String> allocation) {
        return new ObservedAddresses(region, own, addresses, allocation);
    }

    /** The addresses that match a name. */
    List<Address> matches(EipName name) {
        return addresses.stream().filter(name::means).toList();
    }

    /**
     * A network interface.
     *
     * @param privateIps its IPv4 addresses, the primary one first
     * @param instance the instance to which it is attached
     */
    record Interface(EniId id, String vpc, List<PrivateIp> privateIps, Optional<String> instance) {
        Interface {
            privateIps = List.copyOf(privateIps);
        }
    }

    /**
     * A private address of an interface.
     *
     * @param carried the allocation of the Elastic IP that is associated with it
     */
    record PrivateIp(IpAddress address, Optional<String> carried) {}

    /** An Elastic IP of the account. */
    record Address(String allocation, IpAddress publicIp, Map<String, String> tags, Optional<Association> association) {
        Address {
            tags = Map.copyOf(tags);
        }

        boolean leadsTo(EniId eni, IpAddress privateIp) {
            return association
                    .filter(it ->
                            it.holder().equals(eni.value()) && it.privateIp().equals(Optional.of(privateIp)))
                    .isPresent();
        }

        /** Where the address is associated, for messages. */
        String place() {
            return association.map(Association::toString).orElse("nowhere");
        }

        @Override
        public String toString() {
            return publicIp + " (" + allocation + ")";
        }
    }

    /**
     * The association of an Elastic IP.
     *
     * @param id the id of the association; each one has a new id
     * @param holder the network interface, or what AWS reports instead
     */
    record Association(String id, String holder, Optional<IpAddress> privateIp) {
        @Override
        public String toString() {
            return privateIp.map(ip -> holder + " " + ip).orElse(holder);
        }
    }
}

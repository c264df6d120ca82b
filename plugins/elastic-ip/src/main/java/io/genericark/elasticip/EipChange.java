package io.genericark.elasticip;

import io.genericark.api.Plannable.Step;
import io.genericark.aws.Change;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;

/** One write of this kit. */
sealed interface EipChange extends Change {

    String region();

    /** Associates the address with this node. AWS ends any earlier association. */
    record Associate(String region, ObservedAddresses.Address address, EniId to, IpAddress privateIp)
            implements EipChange {
        boolean seemsInPlace() {
            return address.leadsTo(to, privateIp);
        }

        @Override
        public Step step() {
            return new Step(
                    target(region, address),
                    address.place() + " -> " + to + " " + privateIp,
                    seemsInPlace()
                            ? REWRITE
                            : address.publicIp() + " points "
                                    + (address.association().isPresent() ? "to " : "") + address.place()
                                    + ", not to this node's " + to + " " + privateIp);
        }
    }

    /**
     * Ends the association of the address with this node.
     *
     * @param association the observed association; it no longer exists if another node has taken the address
     */
    record Disassociate(String region, ObservedAddresses.Address address, ObservedAddresses.Association association)
            implements EipChange {
        @Override
        public Step step() {
            return new Step(
                    target(region, address),
                    association + " -> nowhere",
                    address.publicIp() + " still points to this node's " + association);
        }
    }

    private static String target(String region, ObservedAddresses.Address address) {
        return region + " " + address.allocation() + " " + address.publicIp();
    }
}

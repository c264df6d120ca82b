package io.genericark.ipaddress;

import io.genericark.api.Plannable.Step;
import java.util.Optional;

/** One write to an interface of this node. */
sealed interface IpChange {

    /** The interface. */
    String link();

    /** The change as shown to operators. */
    Step step();

    /** Whether the kernel checks for another host with the address before it uses it. Linux can do that only for IPv6. */
    enum Detection {
        /** The kernel first checks whether another host has the address, as it does for any address. */
        BY_KERNEL,
        /** The address is used immediately. */
        NONE
    }

    /**
     * Adds the address to the interface.
     *
     * @param label of the address, for IPv4
     * @param why the reason
     */
    record Add(String link, Ip ip, int prefix, Optional<String> label, Detection detection, String why)
            implements IpChange {
        @Override
        public Step step() {
            return new Step(link, "add " + ip + "/" + prefix, why);
        }
    }

    /**
     * Removes the address from the interface.
     *
     * @param why the reason
     */
    record TakeOff(String link, Ip ip, int prefix, String why) implements IpChange {
        @Override
        public Step step() {
            return new Step(link, "remove " + ip + "/" + prefix, why);
        }
    }
}

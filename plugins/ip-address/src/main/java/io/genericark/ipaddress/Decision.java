package io.genericark.ipaddress;

import io.genericark.api.KitException;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of the address, and what a restore would do.
 *
 * @param presence the state of the address, if there is no obstacle
 * @param changes in order
 * @param obstacle what prevents a restore and no change can fix; then there are no changes
 * @param reason what differs, in one line; empty if nothing does
 */
record Decision(Presence presence, List<IpChange> changes, Optional<KitException> obstacle, String reason) {

    /** The state of the address. */
    enum Presence {
        /** The address is in use on the right interface. */
        IN_SERVICE,
        /** Assigned, but the kernel is still checking whether another host has it. */
        SETTLING,
        /** Assigned, but not used, because the kernel found that another host has it. */
        DUPLICATE,
        /** The address is not assigned. */
        ABSENT
    }

    Decision {
        changes = List.copyOf(changes);
    }

    static Decision impossible(KitException obstacle) {
        return new Decision(Presence.ABSENT, List.of(), Optional.of(obstacle), obstacle.why());
    }

    static Decision of(Presence presence, String reason, IpChange... changes) {
        return new Decision(presence, List.of(changes), Optional.empty(), reason);
    }
}

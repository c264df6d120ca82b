package io.genericark.ipaddress;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The observed state: the network interfaces of this node and their addresses.
 *
 * @param links in the kernel's order
 */
record ObservedLinks(List<Link> links, Kernel kernel) {

    ObservedLinks {
        links = List.copyOf(links);
    }

    ObservedLinks(List<Link> links) {
        this(links, Kernel.LINUX);
    }

    /** The interface with this name, or with this alternative name. */
    Optional<Link> link(String name) {
        return links.stream()
                .filter(link -> link.name().equals(name) || link.otherNames().contains(name))
                .findFirst();
    }

    /** The interfaces that have the address. */
    List<Link> holding(Ip ip) {
        return links.stream().filter(link -> !link.assignments(ip).isEmpty()).toList();
    }

    /** Whether one of this node's interfaces has this hardware address. */
    boolean hasHardware(String address) {
        return links.stream().anyMatch(link -> link.hardware().equalsIgnoreCase(address));
    }

    /** Properties of an interface. */
    enum Ability {
        /** Up. */
        UP,
        /** Connected (has a carrier). */
        CARRIER,
        /** Neighbours resolve its addresses (ARP, neighbour discovery). Read on Linux only. */
        NEIGHBOURS
    }

    /**
     * A network interface.
     *
     * @param otherNames its alternative names, which {@code ip} accepts, too
     * @param hardware its hardware address, such as {@code 02:42:ac:11:00:02}; empty if it has none
     * @param assignments the addresses on it, in the kernel's order: primary ones first
     */
    record Link(
            String name,
            Set<String> otherNames,
            String hardware,
            Set<Ability> abilities,
            List<Assignment> assignments) {
        Link {
            otherNames = Set.copyOf(otherNames);
            abilities = Set.copyOf(abilities);
            assignments = List.copyOf(assignments);
        }

        boolean can(Ability ability) {
            return abilities.contains(ability);
        }

        /** Whether the address is in one of its subnets. */
        boolean isOnLink(Ip ip) {
            return assignments.stream().anyMatch(it -> ip.isIn(it.ip(), it.prefix()));
        }

        /** The assignments of this address to the interface; IPv4 allows one for each prefix length. */
        List<Assignment> assignments(Ip ip) {
            return assignments.stream().filter(it -> it.ip().equals(ip)).toList();
        }
    }

    /** The kernel's flags for an address on an interface. */
    enum State {
        /** The address is not the first of its subnet, and may be deleted with the first. On Windows, it is never chosen as a source. */
        SECONDARY,
        /** Assigned by DHCP or a router, for a limited time. */
        DYNAMIC,
        /** The address is not globally valid, such as a link-local one. */
        LOCAL,
        /** A temporary address for privacy. */
        TEMPORARY,
        /** The kernel is still checking whether another host has it. */
        TENTATIVE,
        /** Another host has the same address. */
        DUPLICATE
    }

    /** An address on an interface. */
    record Assignment(Ip ip, int prefix, Set<State> states) {
        Assignment {
            states = Set.copyOf(states);
        }

        boolean is(State state) {
            return states.contains(state);
        }

        @Override
        public String toString() {
            return ip + "/" + prefix;
        }
    }
}

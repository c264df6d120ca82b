package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.ipaddress.IpSettings.Check;
import io.genericark.ipaddress.IpSettings.Mode;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Assignment;
import io.genericark.ipaddress.ObservedLinks.Link;
import io.genericark.ipaddress.ObservedLinks.State;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the interface for the address: the configured one, or the one with another address of its subnet, where the longest prefix
 * wins. Pure.
 */
sealed interface Placement {

    /** The address belongs on this interface, with this prefix length. */
    record Place(Link link, Ip ip, int prefix) implements Placement {}

    /** The address can go on no interface, because of this obstacle. */
    record Nowhere(KitException obstacle) implements Placement {}

    static Placement of(IpSettings wanted, ObservedLinks observed) {
        List<Link> fitting = fitting(wanted, observed);
        if (fitting.size() != 1) {
            return fitting.isEmpty() ? none(wanted, observed) : several(wanted, fitting);
        }
        Link link = fitting.getFirst();
        Optional<Ip> ip = wanted.ip().or(() -> own(link));
        return ip.isPresent()
                ? fit(wanted, new Place(link, ip.get(), prefix(wanted, ip.get(), link)), observed.kernel())
                : nowhere(wanted, link.name() + " has no address of its own", "add one to it");
    }

    /** Whether no interface has another address of the subnet, or the configured interface is missing. */
    static boolean isUnmatched(IpSettings wanted, ObservedLinks observed) {
        return fitting(wanted, observed).isEmpty();
    }

    private static List<Link> fitting(IpSettings wanted, ObservedLinks observed) {
        Optional<String> name = wanted.link();
        if (name.isPresent()) {
            return observed.link(name.get()).stream().toList();
        }
        Optional<Ip> ip = wanted.ip();
        List<Link> all = ip.isPresent() ? around(ip.get(), wanted, observed) : withOwn(observed);
        List<Link> up = all.stream().filter(link -> link.can(Ability.UP)).toList();
        return up.isEmpty() ? all : up; // one that is switched off is no alternative
    }

    /** The interfaces whose subnet matches the address with the longest prefix, ignoring the address itself; else those that have it. */
    private static List<Link> around(Ip ip, IpSettings wanted, ObservedLinks observed) {
        List<Link> holding = observed.holding(ip);
        if (wanted.mode() == Mode.REAL) {
            return holding;
        }
        Optional<Integer> longest = observed.links().stream()
                .flatMap(link -> subnet(ip, link).stream())
                .max(Comparator.naturalOrder());
        return longest.map(prefix -> observed.links().stream()
                        .filter(link -> subnet(ip, link).equals(Optional.of(prefix)))
                        .toList())
                .orElse(holding);
    }

    private static Optional<Integer> subnet(Ip ip, Link link) {
        return link.assignments().stream()
                .filter(it -> !it.ip().equals(ip) && ip.isIn(it.ip(), it.prefix()))
                .map(Assignment::prefix)
                .max(Comparator.naturalOrder());
    }

    /** The interfaces with an address of their own. */
    static List<Link> withOwn(ObservedLinks observed) {
        return observed.links().stream().filter(link -> own(link).isPresent()).toList();
    }

    /** The first address that other hosts can use to reach the node. */
    private static Optional<Ip> own(Link link) {
        return link.assignments().stream()
                .filter(it -> !it.is(State.LOCAL) && !it.is(State.SECONDARY) && !it.is(State.TEMPORARY))
                .map(Assignment::ip)
                .findFirst();
    }

    /**
     * The prefix length: the configured one, else that of the subnet, else the current one of the address, else that of a
     * single address.
     */
    private static int prefix(IpSettings wanted, Ip ip, Link link) {
        return wanted.prefix()
                .or(() -> subnet(ip, link))
                .or(() -> link.assignments(ip).stream().map(Assignment::prefix).findFirst())
                .orElse(ip.hostPrefix());
    }

    private static Placement fit(IpSettings wanted, Place place, Kernel kernel) {
        Link link = place.link();
        if (!link.can(Ability.UP)) {
            return unfit(
                    wanted,
                    "interface " + link.name() + " is switched off",
                    "switch it on with `" + kernel.enableCommand(link.name()) + "`");
        }
        return wanted.linkCheck() == Check.OFF || link.can(Ability.CARRIER)
                ? place
                : unfit(
                        wanted,
                        "interface " + link.name() + " is not connected (no carrier)",
                        "check its cable and switch port, or set link-check=false");
    }

    private static Placement none(IpSettings wanted, ObservedLinks observed) {
        Optional<String> name = wanted.link();
        if (name.isPresent()) {
            return nowhere(
                    wanted,
                    "this node has no interface " + name.get() + ", only " + names(observed.links()),
                    "correct the parameter interface, for this node only if necessary");
        }
        if (wanted.mode() == Mode.REAL) {
            return wanted.ip().isPresent()
                    ? unfit(wanted, "no interface of this node has it", "add it again, or correct the parameter ip")
                    : nowhere(wanted, "no interface has an address of its own", "set the parameter interface");
        }
        return nowhere(
                wanted,
                "no interface of this node has another address of its subnet",
                "correct the parameter ip, or set the parameter interface");
    }

    private static Placement several(IpSettings wanted, List<Link> found) {
        return nowhere(
                wanted,
                "several interfaces of this node match: " + names(found),
                "set the parameter interface, for this node only if necessary");
    }

    private static Placement unfit(IpSettings wanted, String why, String next) {
        return new Nowhere(new KitException(Kind.BROKEN, what(wanted), why, next));
    }

    private static Placement nowhere(IpSettings wanted, String why, String next) {
        return new Nowhere(new KitException(Kind.DENIED, what(wanted), why, next));
    }

    /** What failed, for obstacles and exceptions. */
    static String what(IpSettings wanted) {
        return wanted.ip().map(ip -> "address " + ip).orElse("this node's own address") + " is not in service here";
    }

    private static String names(List<Link> links) {
        return links.stream().map(Link::name).collect(Collectors.joining(", "));
    }
}

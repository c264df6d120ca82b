package io.genericark.ipaddress;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.ipaddress.ObservedLinks.Ability;
import io.genericark.ipaddress.ObservedLinks.Link;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds out whether the host that answers for an address is a lost node. A kernel that answers for the virtual address also answers for the
 * node's own, so this asks for those on the same interface and compares the hardware addresses. It remembers nothing, and so works on a node
 * that has never seen the lost one. Blocks up to a second for each address that is silent.
 *
 * <table>
 *   <caption>What is observed of a lost node</caption>
 *   <tr><th>it answers for an address of its own</th><th>the holder is</th></tr>
 *   <tr><td>here, from the holder's hardware address</td><td>that node</td></tr>
 *   <tr><td>here, from another one</td><td>not that node</td></tr>
 *   <tr><td>not here, although the address is in this interface's subnet</td><td>not that node</td></tr>
 *   <tr><td>only on another interface, and it had the virtual address when it was lost</td><td>that node</td></tr>
 *   <tr><td>otherwise</td><td>unknown</td></tr>
 * </table>
 *
 * @param hosts the addresses or host names of each lost node
 * @param lastOwner the node that had the address until it failed
 */
record LostNodes(Map<String, List<String>> hosts, Optional<String> lastOwner) {

    /** Who answers for an address. */
    sealed interface Holder {}

    /** A lost node, from this hardware address. */
    record LostNode(String name, String hardware) implements Holder {
        String stillAnswers(Ip ip) {
            return name + " is lost, but its kernel still answers for " + ip + " from the hardware address " + hardware
                    + ", so some clients may reach it. Next: power " + name + " off, or restart it";
        }
    }

    /**
     * The address is held by a host that is not known to be a lost node.
     *
     * @param suspects the lost nodes that could not be ruled out
     */
    record OtherHost(List<String> suspects) implements Holder {}

    private enum Match {
        YES,
        NO,
        UNKNOWN
    }

    static LostNodes of(KitContext ctx) {
        Ownership ownership = ctx.ownership();
        return new LostNodes(
                ctx.lostNodes(),
                ownership.lastOwner().filter(_ -> ownership.lastOwnerLost().isPresent()));
    }

    boolean isEmpty() {
        return hosts.isEmpty();
    }

    /** A holder of which nothing is known. */
    OtherHost unidentified() {
        return new OtherHost(names());
    }

    /** Who has answered for the address on this interface, from this hardware address. */
    Holder identify(IpRoute2 linux, ObservedLinks observed, Link link, Ip ip, String hardware) throws KitException {
        List<String> suspects = new ArrayList<>();
        for (String name : names()) {
            List<Ip> own = addresses(name);
            // a node's own address is never taken from it
            Match match = own.contains(ip) ? Match.NO : compare(linux, link, own, hardware);
            if (match == Match.YES || (match == Match.UNKNOWN && isLastOwner(name) && answers(linux, observed, own))) {
                return new LostNode(name, hardware);
            }
            if (match == Match.UNKNOWN) {
                suspects.add(name);
            }
        }
        return new OtherHost(suspects);
    }

    /**
     * Whether a node's own addresses answer from this hardware address. Linux also answers here for the IPv4 addresses of
     * its other interfaces, unless {@code arp_ignore} is set.
     */
    private static Match compare(IpRoute2 linux, Link link, List<Ip> own, String hardware) throws KitException {
        List<Ip> here = own.stream().filter(link::isOnLink).toList();
        Match match = here.isEmpty() ? Match.UNKNOWN : Match.NO;
        for (Ip address :
                here.isEmpty() ? own.stream().filter(it -> !it.isIpv6()).toList() : here) {
            Optional<String> answer = linux.holder(link, address);
            if (answer.filter(hardware::equalsIgnoreCase).isPresent()) {
                return Match.YES;
            }
            match = answer.isPresent() ? Match.NO : match;
        }
        return match;
    }

    private static boolean answers(IpRoute2 linux, ObservedLinks observed, List<Ip> own) throws KitException {
        for (Link link : observed.links()) {
            for (Ip address : own) {
                if (link.can(Ability.NEIGHBOURS)
                        && link.can(Ability.CARRIER)
                        && link.isOnLink(address)
                        && linux.holder(link, address).isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The names of the lost nodes. The last owner comes first, because it is the most likely holder. */
    private List<String> names() {
        return hosts.keySet().stream()
                .sorted(Comparator.comparing((String name) -> !isLastOwner(name))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private boolean isLastOwner(String name) {
        return lastOwner.filter(name::equals).isPresent();
    }

    private List<Ip> addresses(String name) {
        return hosts.getOrDefault(name, List.of()).stream()
                .flatMap(LostNodes::resolved)
                .filter(address -> !address.isLoopbackAddress())
                .map(Ip::new)
                .distinct()
                .toList();
    }

    private static Stream<InetAddress> resolved(String host) {
        try {
            return Stream.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            return Stream.empty(); // its paths have numeric addresses; without any, the node stays a suspect
        }
    }
}

package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.IpAddress;
import io.genericark.elasticip.EipChange.Associate;
import io.genericark.elasticip.ObservedAddresses.Address;
import io.genericark.elasticip.ObservedAddresses.Interface;
import io.genericark.elasticip.ObservedAddresses.PrivateIp;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Plans the change that associates the Elastic IP with this node, or ends the association. Pure.
 *
 * <table>
 *   <caption>What a restore does with the address</caption>
 *   <tr><th>it points to</th><th>result</th></tr>
 *   <tr><td>the configured private address of this node's interface</td><td>nothing: it is in service</td></tr>
 *   <tr><td>anything else, or nowhere</td><td>associated with it</td></tr>
 * </table>
 *
 * <p>If several addresses match, the one that points to this node is meant, or else the one that was the only match before.
 *
 * <p>Refused: a name that matches no address, or several that are all new; a private address that the interface does not have; a
 * detached interface; and a private address that already has another Elastic IP, because AWS would end that association.
 */
final class EipPlan {

    private EipPlan() {}

    static Reconciliation<EipChange> of(EipSettings wanted, ObservedAddresses observed) {
        Optional<Address> meant = meant(wanted, observed);
        if (meant.isEmpty()) {
            return Reconciliation.impossible(withoutMatch(wanted, observed), unclear(wanted, observed));
        }
        List<String> remarks =
                observed.matches(wanted.eip()).size() == 1 ? List.of() : List.of(several(wanted, observed));
        Optional<KitException> obstacle = obstacle(wanted, observed, meant.get());
        Associate association = association(wanted, observed, meant.get());
        boolean here = obstacle.isEmpty() && meant.get().leadsTo(association.to(), association.privateIp());
        return new Reconciliation<>(
                here ? ServiceState.IN_SERVICE : ServiceState.OUT_OF_SERVICE,
                here || obstacle.isPresent() ? List.of() : List.of(association),
                obstacle.stream().toList(),
                remarks);
    }

    /** Fails unless the parameter eip identifies an address. */
    static void requireAddress(EipSettings wanted, ObservedAddresses observed) throws KitException {
        if (meant(wanted, observed).isEmpty() && withoutMatch(wanted, observed) != ServiceState.IN_SERVICE) {
            throw unclear(wanted, observed);
        }
    }

    /** The association that a restore makes or has made; empty if that is impossible. */
    static Optional<Associate> association(EipSettings wanted, ObservedAddresses observed) {
        return meant(wanted, observed)
                .filter(address -> obstacle(wanted, observed, address).isEmpty())
                .map(address -> association(wanted, observed, address));
    }

    private static Associate association(EipSettings wanted, ObservedAddresses observed, Address address) {
        return new Associate(observed.region(), address, observed.own().id(), target(wanted, observed.own()));
    }

    /** Ends the association, but only if the address still points to this node. */
    static List<EipChange> removal(EipSettings wanted, ObservedAddresses observed) {
        return here(wanted, observed)
                .flatMap(address -> address.association()
                        .<EipChange>map(it -> new EipChange.Disassociate(observed.region(), address, it)))
                .stream()
                .toList();
    }

    private static Optional<Address> meant(EipSettings wanted, ObservedAddresses observed) {
        List<Address> matches = observed.matches(wanted.eip());
        return matches.size() == 1
                ? Optional.of(matches.getFirst())
                : here(wanted, observed)
                        .or(() -> matches.stream()
                                .filter(address -> observed.known().equals(Optional.of(address.allocation())))
                                .findFirst());
    }

    private static Optional<Address> here(EipSettings wanted, ObservedAddresses observed) {
        IpAddress target = target(wanted, observed.own());
        return observed.matches(wanted.eip()).stream()
                .filter(address -> address.leadsTo(observed.own().id(), target))
                .findFirst();
    }

    private static IpAddress target(EipSettings wanted, Interface own) {
        return wanted.privateIp().orElse(own.privateIps().getFirst().address());
    }

    /** The Elastic IP that points to the private address, whatever its name. */
    private static Optional<String> carried(EipSettings wanted, Interface own) {
        IpAddress target = target(wanted, own);
        return own.privateIps().stream()
                .filter(ip -> ip.address().equals(target))
                .flatMap(ip -> ip.carried().stream())
                .findFirst();
    }

    /**
     * The service's state when the name matches no single address. One that has lost its tag still works, but can be
     * recognised only if it is known from before.
     */
    private static ServiceState withoutMatch(EipSettings wanted, ObservedAddresses observed) {
        Optional<String> carried = carried(wanted, observed.own());
        if (!observed.matches(wanted.eip()).isEmpty() || carried.isEmpty() || !(wanted.eip() instanceof EipName.Tag)) {
            return ServiceState.OUT_OF_SERVICE;
        }
        return carried.equals(observed.known()) ? ServiceState.IN_SERVICE : ServiceState.UNKNOWN;
    }

    private static KitException unclear(EipSettings wanted, ObservedAddresses observed) {
        if (!observed.matches(wanted.eip()).isEmpty()) {
            return refusal(
                    wanted,
                    matching(wanted, observed),
                    "set the parameter eip to the address or the allocation id of one");
        }
        Optional<String> carried = carried(wanted, observed.own()).filter(it -> wanted.eip() instanceof EipName.Tag);
        return carried.isPresent()
                ? refusal(
                        wanted,
                        "no such Elastic IP in " + observed.region() + "; " + carried.get()
                                + ", which points to this node, does not have this tag",
                        "tag it again, or set the parameter eip to " + carried.get())
                : refusal(
                        wanted,
                        "no such Elastic IP in " + observed.region(),
                        "allocate it there, or correct the parameters eip and region");
    }

    private static String several(EipSettings wanted, ObservedAddresses observed) {
        String meant = meant(wanted, observed).map(Address::allocation).orElseThrow();
        return matching(wanted, observed) + "; this node uses " + meant
                + ", another one may refuse to choose. Next: set the parameter eip to " + meant;
    }

    private static String matching(EipSettings wanted, ObservedAddresses observed) {
        List<Address> matches = observed.matches(wanted.eip());
        return matches.size() + " Elastic IPs match in " + observed.region() + ": " + joined(matches);
    }

    private static Optional<KitException> obstacle(EipSettings wanted, ObservedAddresses observed, Address address) {
        boolean here = address.leadsTo(observed.own().id(), target(wanted, observed.own()));
        return unfit(wanted, observed.own()).or(() -> here ? Optional.empty() : taken(wanted, observed.own(), address));
    }

    private static Optional<KitException> unfit(EipSettings wanted, Interface own) {
        IpAddress target = target(wanted, own);
        if (own.privateIps().stream().noneMatch(ip -> ip.address().equals(target))) {
            return Optional.of(refusal(
                    wanted,
                    target + " is not an address of this node's " + own.id() + ", which has "
                            + joined(own.privateIps().stream()
                                    .map(PrivateIp::address)
                                    .toList()),
                    "assign it to the interface, or correct the parameter private-ip"));
        }
        return own.instance().isPresent()
                ? Optional.empty()
                : Optional.of(new KitException(
                        Kind.BROKEN,
                        what(wanted),
                        own.id() + " is attached to no instance",
                        "attach the interface, or correct the parameter eni"));
    }

    private static Optional<KitException> taken(EipSettings wanted, Interface own, Address address) {
        return carried(wanted, own)
                .filter(other -> !other.equals(address.allocation()))
                .map(other -> refusal(
                        wanted,
                        "another Elastic IP, " + other + ", points to " + target(wanted, own) + " of this node's "
                                + own.id() + ", and AWS would disassociate it",
                        "assign another private address to the interface and set it as private-ip, or disassociate "
                                + other));
    }

    private static KitException refusal(EipSettings wanted, String why, String next) {
        return new KitException(Kind.DENIED, what(wanted), why, next);
    }

    private static String what(EipSettings wanted) {
        return "Elastic IP " + wanted.eip() + " cannot be associated with this node";
    }

    private static String joined(List<?> items) {
        return items.stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}

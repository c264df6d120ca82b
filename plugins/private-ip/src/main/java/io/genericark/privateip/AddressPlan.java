package io.genericark.privateip;

import static io.genericark.aws.Reconciliation.inService;
import static io.genericark.aws.Reconciliation.pending;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.IpAddress;
import io.genericark.privateip.AddressChange.Arrival;
import io.genericark.privateip.AddressChange.Assignment;
import io.genericark.privateip.ObservedInterface.Interface;
import io.genericark.privateip.ObservedInterface.Location;
import io.genericark.privateip.ObservedInterface.Metadata;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Plans the move of the address to this node's interface. Pure.
 *
 * <p>Refused: an interface that is not this instance's; an address outside its subnet, or one that AWS reserves there; the primary
 * address of any interface; and an address of an AWS service.
 */
final class AddressPlan {

    private static final int RESERVED_AT_START = 4;
    private static final String ANOTHER_ADDRESS = "set the parameter ip to a free address of the subnet";

    private AddressPlan() {}

    static Reconciliation<AddressChange> of(IpAddress ip, ObservedInterface observed) {
        Optional<KitException> obstacle = foreign(ip, observed).or(() -> obstacle(ip, observed));
        if (obstacle.isPresent()) {
            return Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, obstacle.get());
        }
        Arrival arrival = new Arrival(observed.region(), ip, observed.own().id());
        return switch (observed.location()) {
            case Location.Elsewhere it ->
                pending(List.of(
                        new Assignment(
                                observed.region(),
                                ip,
                                it.holder(),
                                observed.own().id()),
                        arrival));
            case Location.Here _ ->
                switch (observed.metadata()) {
                    case Metadata.Addresses it ->
                        it.listed().contains(ip)
                                ? inService()
                                : new Reconciliation<>(ServiceState.IN_SERVICE, List.of(arrival), List.of(), List.of());
                    case Metadata.Unreadable it -> inService("the move of " + ip + " is not confirmed: " + it.why());
                    case Metadata.Skipped _ -> inService();
                };
        };
    }

    private static Optional<KitException> foreign(IpAddress ip, ObservedInterface observed) {
        boolean unlisted = observed.metadata() instanceof Metadata.Addresses it
                && it.listed().isEmpty();
        return unlisted || observed.own().instance().isEmpty()
                ? refusal(
                        ip,
                        observed.own() + " is not attached to this instance",
                        "attach it, or set the parameter eni for each node: NODE/eni=eni-...")
                : Optional.empty();
    }

    private static Optional<KitException> obstacle(IpAddress ip, ObservedInterface observed) {
        return switch (observed.location()) {
            case Location.Here _ -> immovable(ip, observed.own());
            case Location.Elsewhere(CidrBlock subnet, Optional<Interface> holder) ->
                unusable(ip, observed.own(), subnet).or(() -> holder.flatMap(it -> immovable(ip, it)));
        };
    }

    private static Optional<KitException> unusable(IpAddress ip, Interface own, CidrBlock subnet) {
        if (!subnet.contains(CidrBlock.parse(ip.toString()))) {
            return refusal(
                    ip,
                    "this node's " + own.id() + " is in " + own.subnet() + " (" + subnet
                            + "), and a private address cannot leave its own subnet",
                    "for nodes in several subnets or zones, use the kit ec2-routetable with an address outside the"
                            + " VPC's blocks; otherwise correct the parameters ip and eni");
        }
        int last = -1 >>> subnet.prefix();
        int host = ByteBuffer.wrap(ip.value().getAddress()).getInt() & last;
        return host < RESERVED_AT_START || host == last
                ? refusal(ip, "AWS reserves the first four addresses of " + subnet + " and the last", ANOTHER_ADDRESS)
                : Optional.empty();
    }

    private static Optional<KitException> immovable(IpAddress ip, Interface holder) {
        if (holder.managed()) {
            return refusal(ip, "an AWS service uses it on " + holder, ANOTHER_ADDRESS);
        }
        return holder.primary().equals(ip)
                ? refusal(ip, "it is the primary address of " + holder + ", which never moves", ANOTHER_ADDRESS)
                : Optional.empty();
    }

    private static Optional<KitException> refusal(IpAddress ip, String why, String next) {
        return Optional.of(new KitException(Kind.DENIED, ip + " cannot be moved to this node", why, next));
    }
}

package io.genericark.privateip;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Plannable.Step;
import io.genericark.aws.Change;
import io.genericark.aws.Wait;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.util.Optional;

/** One step of a plan of this kit. */
sealed interface AddressChange extends Change {

    /** Assigns the address to this node's interface. AWS takes it from any other interface in the same call. */
    record Assignment(String region, IpAddress ip, Optional<ObservedInterface.Interface> from, EniId to)
            implements AddressChange {
        @Override
        public Step step() {
            String holder = from.map(ObservedInterface.Interface::toString).orElse("no interface");
            return new Step(
                    region + " " + ip,
                    holder + " -> " + to,
                    from.filter(it -> it.id().equals(to)).isPresent()
                            ? REWRITE
                            : ip + " is assigned to " + holder + ", not to this node's " + to);
        }
    }

    /** AWS moves an address asynchronously. The instance metadata confirms the move, but may lag, so the service does not depend on it. */
    record Arrival(String region, IpAddress ip, EniId at) implements AddressChange, Wait {
        @Override
        public Step step() {
            return new Step(
                    region + " " + ip,
                    "wait until the instance metadata lists it",
                    "the metadata of " + at + " does not list " + ip + " yet");
        }

        @Override
        public KitException overdue() {
            return new KitException(
                    Kind.INDETERMINATE,
                    ip + " is assigned to " + at + ", but the move is not confirmed",
                    step().why(),
                    "check that clients reach the address");
        }
    }
}

package io.genericark.aws.vip.topology;

import java.util.List;
import java.util.Optional;

/** An attachment of a transit gateway. */
public sealed interface Attachment {

    AttachmentId id();

    State state();

    /** The attachment's transit gateways: one, or both sides of a peering. */
    List<TgwId> gateways();

    /** Whether it carries packets. */
    enum State {
        AVAILABLE,
        /** Requested, but not yet accepted or ready. */
        PENDING,
        /** Rejected, failed, being deleted or deleted. */
        GONE
    }

    /**
     * To a VPC of the same region.
     *
     * @param subnets one in each zone that it serves; packets enter the VPC there
     * @param account the owner of the VPC, if that is known
     * @param applianceMode empty if it is not known
     */
    public record ToVpc(
            AttachmentId id,
            TgwId tgw,
            VpcId vpc,
            List<SubnetId> subnets,
            State state,
            Optional<String> account,
            Optional<ApplianceMode> applianceMode)
            implements Attachment {

        /** An attachment whose owner and options are not known. */
        public ToVpc(AttachmentId id, TgwId tgw, VpcId vpc, List<SubnetId> subnets, State state) {
            this(id, tgw, vpc, subnets, state, Optional.empty(), Optional.empty());
        }

        public ToVpc {
            subnets = subnets.stream().sorted().toList();
        }

        @Override
        public List<TgwId> gateways() {
            return List.of(tgw);
        }
    }

    /** Whether the gateway sends both directions of a flow into the same zone of a VPC, wherever they come from. */
    enum ApplianceMode {
        ON,
        OFF
    }

    /**
     * To another transit gateway, in any region or account. A peering that has an id for each side is listed once under each.
     *
     * @param state the worse one, if the two sides report different states
     */
    public record Peering(AttachmentId id, Side requester, Side accepter, State state) implements Attachment {
        @Override
        public List<TgwId> gateways() {
            return List.of(requester.tgw(), accepter.tgw());
        }

        /** The other side, seen from this gateway. */
        public Side beyond(TgwId gateway) {
            return requester.tgw().equals(gateway) ? accepter : requester;
        }
    }

    /** One side of a peering, even if the transit gateway itself was not read. */
    record Side(TgwId tgw, Place place) {}

    /**
     * An attachment to something that is not followed any further.
     *
     * @param resource its id as AWS writes it
     */
    public record End(AttachmentId id, TgwId tgw, Kind kind, String resource, State state) implements Attachment {
        @Override
        public List<TgwId> gateways() {
            return List.of(tgw);
        }
    }

    /** Kinds that are not followed any further. */
    enum Kind {
        VPN,
        DIRECT_CONNECT,
        CONNECT,
        /** Network Firewall, attached without a VPC. It returns the packets that it allows. */
        NETWORK_FUNCTION,
        OTHER;

        /** The name for messages. */
        public String shown() {
            return switch (this) {
                case VPN -> "VPN";
                case DIRECT_CONNECT -> "Direct Connect";
                case CONNECT -> "Connect";
                case NETWORK_FUNCTION -> "firewall";
                case OTHER -> "attachment of another kind";
            };
        }
    }
}

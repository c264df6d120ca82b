package io.genericark.aws.vip.plan;

import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.TgwId;

/** The target of a route for a VIP: in a VPC an interface, a firewall endpoint or a transit gateway, in a transit gateway an attachment. */
public sealed interface NextHop {

    /** The interface of the active node, or of an appliance on the way there. */
    public record ToEni(EniId eni) implements NextHop {
        @Override
        public String toString() {
            return eni.value();
        }
    }

    /** A firewall endpoint of the same VPC. */
    public record ToEndpoint(String endpoint) implements NextHop {
        @Override
        public String toString() {
            return endpoint;
        }
    }

    /** A transit gateway that the VPC is attached to. */
    public record ToTgw(TgwId tgw) implements NextHop {
        @Override
        public String toString() {
            return tgw.value();
        }
    }

    /** A peering, or the attachment of a firewall or of the active node's VPC. */
    public record ToAttachment(AttachmentId attachment) implements NextHop {
        @Override
        public String toString() {
            return attachment.value();
        }
    }
}

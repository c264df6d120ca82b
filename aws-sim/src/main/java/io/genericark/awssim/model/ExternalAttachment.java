package io.genericark.awssim.model;

import inet.ipaddr.IPAddress;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import java.time.Instant;
import java.util.List;

/**
 * A network outside AWS that is attached to a transit gateway.
 *
 * @param networks what the other side announces by BGP
 */
public record ExternalAttachment(
        TransitAttachmentId id,
        TransitGatewayId gateway,
        Link link,
        List<Cidr> networks,
        Instant created,
        TimedState course,
        Tags tags)
        implements TransitAttachment {

    /** What leads to the other side. */
    public sealed interface Link {
        /** A Site-to-Site VPN; its other side routes every address to AWS. */
        record Vpn(String connection) implements Link {}

        /** A Connect attachment on top of another one; its other side routes every address to AWS. */
        record Connect(TransitAttachmentId transport) implements Link {}

        /** The association with a Direct Connect gateway; its other side learns only the allowed prefixes. */
        record DirectConnect(String gateway, String association, List<Cidr> allowedPrefixes) implements Link {
            public DirectConnect {
                allowedPrefixes = List.copyOf(allowedPrefixes);
            }
        }
    }

    public ExternalAttachment {
        networks = List.copyOf(networks);
    }

    @Override
    public String type() {
        return switch (link) {
            case Link.Vpn _ -> "vpn";
            case Link.Connect _ -> "connect";
            case Link.DirectConnect _ -> "direct-connect-gateway";
        };
    }

    @Override
    public ResourceId resource() {
        return switch (link) {
            case Link.Vpn vpn -> new ResourceId.ExternalId(vpn.connection());
            case Link.Connect connect -> connect.transport();
            case Link.DirectConnect direct -> new ResourceId.ExternalId(direct.gateway());
        };
    }

    /** Whether the other side sends packets for this address to AWS. */
    public boolean attracts(IPAddress address) {
        return !(link instanceof Link.DirectConnect direct)
                || direct.allowedPrefixes().stream().anyMatch(prefix -> prefix.contains(address));
    }

    public ExternalAttachment with(Link changed) {
        return new ExternalAttachment(id, gateway, changed, networks, created, course, tags);
    }

    @Override
    public ExternalAttachment withTags(Tags changed) {
        return new ExternalAttachment(id, gateway, link, networks, created, course, changed);
    }
}

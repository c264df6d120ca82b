package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.ExternalAttachment.Link;
import io.genericark.awssim.model.IdSource;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.TransitGateway;
import io.genericark.awssim.model.TransitState;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.Transit;
import java.util.List;
import java.util.stream.Stream;

/** Attaches networks outside AWS to transit gateways, and changes the allowed prefixes of Direct Connect gateways. */
public final class ExternalOperations {
    private static final int ALLOWED_PREFIXES = 200;

    private final Region region;

    public ExternalOperations(Region region) {
        this.region = region;
    }

    public ExternalAttachment vpn(TransitGatewayId gateway, List<Cidr> networks) {
        return attach(gateway, new Link.Vpn(region.newIds().next("vpn")), networks);
    }

    public ExternalAttachment directConnect(TransitGatewayId gateway, List<Cidr> allowedPrefixes, List<Cidr> networks) {
        IdSource ids = region.newIds();
        return attach(gateway, new Link.DirectConnect(ids.nextUuid(), ids.nextUuid(), allowedPrefixes), networks);
    }

    public ExternalAttachment attach(TransitGatewayId gatewayId, Link link, List<Cidr> networks) {
        TransitGateway gateway = region.transitNetwork().available(gatewayId);
        Transit transit = region.transit();
        ExternalAttachment attachment = put(new ExternalAttachment(
                new TransitAttachmentId(region.newIds().next("tgw-attach")),
                gatewayId,
                link,
                networks,
                transit.now(),
                transit.course(TransitState.PENDING, TransitState.AVAILABLE),
                Tags.NONE));
        region.transitRouting().joinDefaults(gateway, attachment);
        return attachment;
    }

    /** Changes what a Direct Connect gateway announces for this attachment. */
    public ExternalAttachment allow(TransitAttachmentId id, List<Cidr> added, List<Cidr> removed) {
        ExternalAttachment attachment = region.externalAttachments().get(id);
        if (!(attachment.link() instanceof Link.DirectConnect link)) {
            throw AwsError.invalidValue(id + " is not the attachment of a Direct Connect gateway");
        }
        List<Cidr> prefixes = Stream.concat(link.allowedPrefixes().stream(), added.stream())
                .filter(prefix -> !removed.contains(prefix))
                .distinct()
                .toList();
        if (prefixes.size() > ALLOWED_PREFIXES) {
            throw AwsError.invalidValue("An association has at most " + ALLOWED_PREFIXES + " allowed prefixes");
        }
        return put(attachment.with(new Link.DirectConnect(link.gateway(), link.association(), prefixes)));
    }

    private ExternalAttachment put(ExternalAttachment attachment) {
        region.externalAttachments().put(attachment.id(), attachment);
        return attachment;
    }
}

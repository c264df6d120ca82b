package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import java.time.Instant;

/** What is attached to a transit gateway, as that gateway's region sees it. */
public sealed interface TransitAttachment extends Resource permits VpcAttachment, PeeringSide, ExternalAttachment {
    @Override
    TransitAttachmentId id();

    TransitGatewayId gateway();

    /** AWS's name for the type, such as {@code vpc} or {@code peering}. */
    String type();

    /** What is at the other end. */
    ResourceId resource();

    Instant created();

    TimedState course();
}

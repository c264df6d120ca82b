package io.genericark.awssim.world;

import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;

/** Who opens a connection. */
public sealed interface Client {
    String region();

    /** An interface of a running instance, with its primary address. */
    record InVpc(String region, EniId eni) implements Client {}

    /** An address behind an attachment of a transit gateway in this region. */
    record OnPremises(String region, TransitAttachmentId attachment, String address) implements Client {}
}

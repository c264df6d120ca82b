package io.genericark.aws.vip.topology;

import java.util.List;
import java.util.Optional;

/**
 * A transit gateway.
 *
 * @param place its region, and the account that owns it and its route tables
 * @param withPolicyTable the attachments that are associated with a policy table instead of a route table; empty if none is known
 */
public record Tgw(TgwId id, Place place, Optional<List<AttachmentId>> withPolicyTable) {

    public Tgw {
        withPolicyTable =
                withPolicyTable.map(all -> all.stream().sorted().toList()).filter(all -> !all.isEmpty());
    }
}

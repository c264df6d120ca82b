package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Two VPCs that reach each other's own addresses, possibly in different regions and accounts. Packets go no further than that. */
public record VpcPeering(VpcPeeringId id, End requester, End accepter, Status status) {

    /** One VPC of a peering. */
    public record End(String region, String account, VpcId vpc) {}

    /** How far a peering has come. */
    public enum Status {
        PENDING_ACCEPTANCE,
        ACTIVE,
        FAILED,
        DELETED;

        public String wireName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public Stream<End> ends() {
        return Stream.of(requester, accepter);
    }

    /** The other end, seen from this VPC; empty if that is none of the two. */
    public Optional<End> beyond(VpcId vpc) {
        return requester.vpc().equals(vpc)
                ? Optional.of(accepter)
                : Optional.of(requester).filter(_ -> accepter.vpc().equals(vpc));
    }

    public VpcPeering with(Status changed) {
        return new VpcPeering(id, requester, accepter, changed);
    }
}

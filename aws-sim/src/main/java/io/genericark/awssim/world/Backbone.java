package io.genericark.awssim.world;

import io.genericark.awssim.model.Peering;
import io.genericark.awssim.model.Peering.End;
import io.genericark.awssim.model.PeeringSide;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.VpcPeering;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The connections between the regions: the peerings of transit gateways and of VPCs. A draft like {@link Region}, changed and kept together with one.
 * Not thread-safe; valid only inside that call.
 */
public final class Backbone {
    private final Map<TransitAttachmentId, Peering> peerings;
    private final Map<VpcPeeringId, VpcPeering> vpcPeerings = new LinkedHashMap<>();
    private final Duration settling;

    /** Creates a backbone without peerings; {@code settling} is how long a state such as {@code pending} lasts. */
    Backbone(Duration settling) {
        this(Map.of(), settling);
    }

    private Backbone(Map<TransitAttachmentId, Peering> peerings, Duration settling) {
        this.peerings = new LinkedHashMap<>(peerings);
        this.settling = settling;
    }

    Backbone copy() {
        return withSettling(settling);
    }

    Backbone withSettling(Duration changed) {
        Backbone copy = new Backbone(peerings, changed);
        copy.vpcPeerings.putAll(vpcPeerings);
        return copy;
    }

    /** The VPC peerings, as a map that callers may change. */
    public Map<VpcPeeringId, VpcPeering> vpcPeerings() {
        return vpcPeerings;
    }

    Duration settling() {
        return settling;
    }

    Optional<Peering> find(TransitAttachmentId id) {
        return Optional.ofNullable(peerings.get(id))
                .or(() -> peerings.values().stream()
                        .filter(it -> it.accepterId().equals(id))
                        .findFirst());
    }

    public void put(Peering peering) {
        peerings.put(peering.id(), peering);
    }

    /** The peering between two gateways that is neither deleted, rejected nor failed. */
    public Optional<Peering> between(End one, End another, Instant now) {
        return peerings.values().stream()
                .filter(it -> it.joins(one, another) && !it.course().at(now).isGone())
                .findFirst();
    }

    List<PeeringSide> sidesIn(String region, Instant now) {
        return peerings.values().stream().flatMap(it -> it.sidesIn(region, now)).toList();
    }

    Stream<TransitAttachmentId> idsIn(String region) {
        return peerings.values().stream()
                .filter(it -> it.requester().region().equals(region)
                        || it.accepter().region().equals(region))
                .flatMap(it -> Stream.of(it.id(), it.accepterId()));
    }

    /** Changes the tags at the ends in a region of the peering of that id, if there is one. */
    boolean retag(String region, String id, UnaryOperator<Tags> change) {
        Optional<Peering> known =
                find(new TransitAttachmentId(id)).filter(it -> idsIn(region).anyMatch(it.id()::equals));
        known.ifPresent(it -> put(it.retagged(region, new TransitAttachmentId(id), change)));
        return known.isPresent();
    }
}

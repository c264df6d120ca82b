package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.TransitTableId;
import java.time.Instant;
import java.util.Optional;

/** A transit gateway: a router of one region, to which VPCs and other transit gateways are attached. */
public record TransitGateway(
        TransitGatewayId id, String text, TransitOptions options, Instant created, TimedState course, Tags tags)
        implements Resource {

    /** The table that new attachments are associated with, if any. */
    public Optional<TransitTableId> associationTable() {
        return table(TransitOptions.ASSOCIATION, TransitOptions.ASSOCIATION_TABLE);
    }

    /** The table that new attachments of VPCs propagate their blocks to, if any. */
    public Optional<TransitTableId> propagationTable() {
        return table(TransitOptions.PROPAGATION, TransitOptions.PROPAGATION_TABLE);
    }

    private Optional<TransitTableId> table(String option, String name) {
        return options.find(name).filter(id -> options.isEnabled(option)).map(TransitTableId::new);
    }

    public TransitGateway withText(String changed) {
        return new TransitGateway(id, changed, options, created, course, tags);
    }

    public TransitGateway withOptions(TransitOptions changed) {
        return new TransitGateway(id, text, changed, created, course, tags);
    }

    public TransitGateway withCourse(TimedState changed) {
        return new TransitGateway(id, text, options, created, changed, tags);
    }

    @Override
    public TransitGateway withTags(Tags changed) {
        return new TransitGateway(id, text, options, created, course, changed);
    }
}

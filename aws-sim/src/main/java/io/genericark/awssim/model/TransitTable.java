package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.TransitTableId;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A route table of a transit gateway: immutable, each {@code with...} gives a changed copy.
 *
 * @param associations the attachments whose packets it routes
 * @param propagations the attachments that propagate the blocks of their VPCs to it
 * @param routes the static ones by destination
 * @param references its routes to prefix lists
 */
public record TransitTable(
        TransitTableId id,
        TransitGatewayId gateway,
        Instant created,
        TimedState course,
        Map<TransitAttachmentId, TimedState> associations,
        Map<TransitAttachmentId, TimedState> propagations,
        Map<Cidr, TransitRoute> routes,
        Map<PrefixListId, TransitReference> references,
        Tags tags)
        implements Resource {

    public TransitTable {
        associations = Collections.unmodifiableMap(associations);
        propagations = Collections.unmodifiableMap(propagations);
        routes = Collections.unmodifiableMap(routes);
        references = Collections.unmodifiableMap(references);
    }

    /** The static route with exactly this destination. */
    public Optional<TransitRoute> route(Cidr destination) {
        return Optional.ofNullable(routes.get(destination));
    }

    public TransitTable withRoute(TransitRoute route) {
        Map<Cidr, TransitRoute> changed = new LinkedHashMap<>(routes);
        changed.put(route.destination(), route);
        return new TransitTable(id, gateway, created, course, associations, propagations, changed, references, tags);
    }

    public TransitTable withoutRoute(Cidr destination) {
        Map<Cidr, TransitRoute> changed = new LinkedHashMap<>(routes);
        changed.remove(destination);
        return new TransitTable(id, gateway, created, course, associations, propagations, changed, references, tags);
    }

    public TransitTable withReference(TransitReference reference) {
        Map<PrefixListId, TransitReference> changed = new LinkedHashMap<>(references);
        changed.put(reference.list(), reference);
        return new TransitTable(id, gateway, created, course, associations, propagations, routes, changed, tags);
    }

    public TransitTable withAssociation(TransitAttachmentId attachment, TimedState changed) {
        return new TransitTable(
                id,
                gateway,
                created,
                course,
                with(associations, attachment, changed),
                propagations,
                routes,
                references,
                tags);
    }

    public TransitTable withPropagation(TransitAttachmentId attachment, TimedState changed) {
        return new TransitTable(
                id,
                gateway,
                created,
                course,
                associations,
                with(propagations, attachment, changed),
                routes,
                references,
                tags);
    }

    public TransitTable withCourse(TimedState changed) {
        return new TransitTable(id, gateway, created, changed, associations, propagations, routes, references, tags);
    }

    @Override
    public TransitTable withTags(Tags changed) {
        return new TransitTable(id, gateway, created, course, associations, propagations, routes, references, changed);
    }

    private static Map<TransitAttachmentId, TimedState> with(
            Map<TransitAttachmentId, TimedState> all, TransitAttachmentId attachment, TimedState course) {
        Map<TransitAttachmentId, TimedState> changed = new LinkedHashMap<>(all);
        changed.put(attachment, course);
        return changed;
    }
}

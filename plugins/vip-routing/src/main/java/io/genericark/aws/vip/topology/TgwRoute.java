package io.genericark.aws.vip.topology;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A route of a transit gateway route table.
 *
 * @param attachments its targets: several if it is announced more than once, none if it is meant to drop packets, and possibly none if its
 *     attachment was deleted
 */
public record TgwRoute(Destination destination, List<AttachmentId> attachments, RouteState state, Origin origin) {
    /** Makes the route of a prefix list static: EC2 calls it propagated, but a user has made it. */
    public TgwRoute {
        if (destination instanceof Destination.PrefixList) {
            origin = Origin.STATIC;
        }
        attachments = attachments.stream().sorted().toList();
    }

    /** Whether it is meant to drop packets, or looks so because EC2 no longer names its deleted attachment. */
    public boolean drops() {
        return attachments.isEmpty();
    }

    /** The route's targets as text, marked if it is a blackhole. */
    public String shown() {
        String to = attachments.stream().map(AttachmentId::value).collect(Collectors.joining(", "));
        if (state == RouteState.ACTIVE) {
            return to;
        }
        return to.isEmpty() ? "blackhole" : to + " (blackhole)";
    }
}

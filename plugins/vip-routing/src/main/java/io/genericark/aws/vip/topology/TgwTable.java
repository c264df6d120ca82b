package io.genericark.aws.vip.topology;

import java.util.List;

/**
 * A route table of a transit gateway.
 *
 * @param associations the attachments whose packets it routes; an attachment has at most one table
 * @param propagations the attachments that announce routes to it
 * @param routes its routes, including propagated ones
 */
public record TgwTable(
        TableId id,
        TgwId tgw,
        List<AttachmentId> associations,
        List<AttachmentId> propagations,
        List<TgwRoute> routes) {

    /** The most routes that EC2 returns for one search. */
    private static final int MOST_ROUTES = 1000;

    public TgwTable {
        associations = associations.stream().sorted().toList();
        propagations = propagations.stream().sorted().toList();
        routes = List.copyOf(routes);
    }

    /** Whether it is certain that no route was left out for the table's size. */
    public boolean isComplete() {
        return routes.size() < MOST_ROUTES;
    }

    /** A copy with different routes. */
    public TgwTable with(List<TgwRoute> others) {
        return new TgwTable(id, tgw, associations, propagations, others);
    }
}

package io.genericark.crossregion.walk;

import io.genericark.aws.CidrBlock;
import io.genericark.crossregion.plan.NextHop;
import io.genericark.crossregion.topology.Attachment;
import io.genericark.crossregion.topology.Route;
import io.genericark.crossregion.topology.RouteTable;
import io.genericark.crossregion.topology.TableId;
import io.genericark.crossregion.topology.TgwId;
import io.genericark.crossregion.topology.TgwRoute;
import io.genericark.crossregion.topology.TgwTable;
import io.genericark.crossregion.topology.TopologyIndex;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the route that a table lacks, and gives the command that adds it. It never proposes to replace a route: other traffic may need
 * that. Pure.
 */
final class MissingRoutes {
    private final TopologyIndex index;

    MissingRoutes(TopologyIndex index) {
        this.index = index;
    }

    /** For a table that sends the VIP the wrong way. */
    List<String> toVip(TableId table, CidrBlock vip, NextHop to) {
        return lacks(table, vip, vip) ? List.of(AwsCommands.createRoute(region(table), table, vip, to)) : List.of();
    }

    /** For a table that sends the replies to these addresses the wrong way. */
    List<String> back(TableId table, Source source, CidrBlock clients) {
        CidrBlock destination = source instanceof Source.InVpc inVpc
                ? index.vpc(inVpc.vpc()).stream()
                        .flatMap(vpc -> vpc.blocks().stream())
                        .filter(block -> block.contains(clients))
                        .findFirst()
                        .orElse(clients)
                : clients;
        if (!lacks(table, clients, destination)) {
            return List.of();
        }
        Map<TgwId, Attachment> exits = exits(source);
        Optional<RouteTable> ofVpc = index.routeTable(table);
        if (ofVpc.isPresent()) {
            return exits.keySet().stream()
                    .filter(tgw -> index.attachment(ofVpc.get().vpc(), tgw).isPresent())
                    .limit(1)
                    .map(tgw -> AwsCommands.createRoute(region(table), table, destination, new NextHop.ToTgw(tgw)))
                    .toList();
        }
        return index.tgwTable(table).stream()
                .flatMap(ofTgw -> Stream.ofNullable(exits.get(ofTgw.tgw()))
                        .flatMap(exit -> to(exit, ofTgw, destination).stream()))
                .toList();
    }

    /** Direct Connect and Connect have propagated routes only. If the table gets theirs already, the other side has to announce more. */
    private Optional<String> to(Attachment exit, TgwTable table, CidrBlock destination) {
        String region = region(table.id());
        if (exit instanceof Attachment.End end && end.kind() != Attachment.Kind.VPN) {
            return Optional.of(AwsCommands.propagate(region, table.id(), end.id()))
                    .filter(_ -> !table.propagations().contains(end.id()));
        }
        return Optional.of(
                AwsCommands.createRoute(region, table.id(), destination, new NextHop.ToAttachment(exit.id())));
    }

    /** For each gateway from which the source can be reached, nearest first, the attachment that leads there. */
    private Map<TgwId, Attachment> exits(Source source) {
        Map<TgwId, Attachment> exits = new LinkedHashMap<>();
        switch (source) {
            case Source.InVpc inVpc ->
                index.attachmentsOf(inVpc.vpc()).stream()
                        .filter(MissingRoutes::isAvailable)
                        .forEach(own -> exits.put(own.tgw(), own));
            case Source.OnPremises outside -> exits.put(outside.attachment().tgw(), outside.attachment());
            case Source.NotFound _ -> {}
        }
        Deque<TgwId> open = new ArrayDeque<>(exits.keySet());
        while (!open.isEmpty()) {
            TgwId near = open.remove();
            for (Attachment.Peering peering : index.peeringsOf(near)) {
                TgwId far = peering.beyond(near).tgw();
                if (isAvailable(peering) && exits.putIfAbsent(far, peering) == null) {
                    open.add(far);
                }
            }
        }
        return exits;
    }

    /** Whether a new route to the destination would be the one that packets to these addresses take. */
    private boolean lacks(TableId table, CidrBlock addresses, CidrBlock destination) {
        return Stream.concat(
                        index.routeTable(table).stream()
                                .flatMap(it -> it.routes().stream())
                                .map(Route::destination),
                        index.tgwTable(table).stream()
                                .flatMap(it -> it.routes().stream())
                                .map(TgwRoute::destination))
                .allMatch(existing -> existing.prefix(addresses) < destination.prefix());
    }

    private String region(TableId table) {
        return index.placeOf(table).orElseThrow().region();
    }

    private static boolean isAvailable(Attachment attachment) {
        return attachment.state() == Attachment.State.AVAILABLE;
    }
}

package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.KnownRoutes.VipRoute;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.UnreadPlace;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The result of a survey.
 *
 * @param topology everything that packets to the VIPs may pass, including tables that this node may not write
 * @param own this node's interface; empty if its region has none with that id
 * @param link whether AWS can deliver to it
 * @param rights the credentials for writing the tables of each place; tables of other places cannot be written
 * @param lost the routes of the VIPs that tables no longer have
 * @param failures the cause of each unread part
 */
public record Observation(
        Topology topology,
        Optional<Eni> own,
        Link link,
        Map<Place, RegionAccess> rights,
        Set<VipRoute> lost,
        Map<UnreadPlace, KitException> failures) {

    /** Whether an interface is attached to an instance. */
    public enum Link {
        ATTACHED,
        DETACHED
    }

    public Observation {
        rights = Collections.unmodifiableMap(new TreeMap<>(rights));
        lost = Set.copyOf(lost);
        failures = Map.copyOf(failures);
    }

    /** A copy with another topology. */
    Observation with(Topology other) {
        return new Observation(other, own, link, rights, lost, failures);
    }

    /** A copy that knows these routes as lost: an earlier observation had them. */
    public Observation without(Set<VipRoute> routes) {
        return new Observation(topology, own, link, rights, routes, failures);
    }

    /** The tables of places for which there are no credentials. */
    public List<TableId> unwritable() {
        TopologyIndex index = new TopologyIndex(topology);
        return index.tables().stream()
                .filter(table ->
                        index.placeOf(table).filter(rights::containsKey).isEmpty())
                .toList();
    }

    /** The routes of all tables for exactly these VIPs. */
    public Set<VipRoute> routes(List<CidrBlock> vips) {
        Set<VipRoute> routes = new HashSet<>();
        for (CidrBlock vip : vips) {
            topology.routeTables().stream()
                    .filter(table -> table.routes().stream()
                            .anyMatch(route -> route.destination().isOf(vip)))
                    .forEach(table -> routes.add(new VipRoute(table.id().value(), vip)));
            topology.tgwTables().stream()
                    .filter(table -> table.routes().stream()
                            .anyMatch(route -> route.destination().isOf(vip)))
                    .forEach(table -> routes.add(new VipRoute(table.id().value(), vip)));
        }
        return routes;
    }
}

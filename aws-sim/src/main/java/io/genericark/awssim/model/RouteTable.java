package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.AssociationId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.RouteTableId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A VPC route table: immutable, each {@code with...} gives a changed copy.
 *
 * @param routes those to a block
 * @param listRoutes the targets of the routes to a prefix list
 */
public record RouteTable(
        RouteTableId id,
        VpcId vpc,
        List<Association> associations,
        List<Route> routes,
        Map<PrefixListId, RouteTarget> listRoutes,
        Tags tags)
        implements Resource {

    /** Ties the table to a subnet, or, without a subnet, makes it the VPC's main table. */
    public record Association(AssociationId id, @Nullable SubnetId subnet) {
        public boolean isMain() {
            return subnet == null;
        }
    }

    public RouteTable {
        associations = List.copyOf(associations);
        routes = List.copyOf(routes);
        listRoutes = Collections.unmodifiableMap(new LinkedHashMap<>(listRoutes));
    }

    public boolean isMain() {
        return associations.stream().anyMatch(Association::isMain);
    }

    public boolean serves(SubnetId subnet) {
        return associations.stream().anyMatch(a -> subnet.equals(a.subnet()));
    }

    public Optional<Route> route(Cidr destination) {
        return routes.stream().filter(r -> r.destination().equals(destination)).findFirst();
    }

    public boolean has(Destination destination) {
        return switch (destination) {
            case Cidr block -> route(block).isPresent();
            case PrefixListId list -> listRoutes.containsKey(list);
        };
    }

    /** Adds the route, or replaces the one with the same destination. */
    public RouteTable withRoute(Route route) {
        List<Route> changed = new ArrayList<>(routes);
        changed.replaceAll(r -> r.destination().equals(route.destination()) ? route : r);
        if (!changed.contains(route)) {
            changed.add(route);
        }
        return new RouteTable(id, vpc, associations, changed, listRoutes, tags);
    }

    public RouteTable withRoute(PrefixListId list, RouteTarget target) {
        Map<PrefixListId, RouteTarget> changed = new LinkedHashMap<>(listRoutes);
        changed.put(list, target);
        return new RouteTable(id, vpc, associations, routes, changed, tags);
    }

    public RouteTable withoutRoute(Destination destination) {
        Map<PrefixListId, RouteTarget> lists = new LinkedHashMap<>(listRoutes);
        lists.keySet().removeIf(destination::equals);
        return new RouteTable(
                id, vpc, associations, without(routes, r -> r.destination().equals(destination)), lists, tags);
    }

    public RouteTable withAssociation(Association association) {
        List<Association> changed = new ArrayList<>(associations);
        changed.add(association);
        return new RouteTable(id, vpc, changed, routes, listRoutes, tags);
    }

    public RouteTable withoutAssociation(AssociationId association) {
        return new RouteTable(
                id, vpc, without(associations, a -> a.id().equals(association)), routes, listRoutes, tags);
    }

    @Override
    public RouteTable withTags(Tags changed) {
        return new RouteTable(id, vpc, associations, routes, listRoutes, changed);
    }

    private static <T> List<T> without(List<T> list, Predicate<T> unwanted) {
        return list.stream().filter(unwanted.negate()).toList();
    }
}

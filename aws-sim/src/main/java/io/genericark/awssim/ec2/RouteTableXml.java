package io.genericark.awssim.ec2;

import io.genericark.awssim.model.Destination;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTable.Association;
import io.genericark.awssim.model.RouteTarget;
import java.util.List;

/** A route table as EC2 writes it. */
final class RouteTableXml {
    private RouteTableXml() {}

    static void write(Ec2Call call, RouteTable table) {
        call.xml()
                .text("routeTableId", table.id())
                .text("vpcId", table.vpc())
                .text("ownerId", call.ownerOf(table.id()))
                .element("routeSet", () -> writeRoutes(call, table))
                .set("associationSet", table.associations(), a -> writeAssociation(call, table, a))
                .set("propagatingVgwSet", List.of(), nothing -> {});
        call.writeTags(table.tags());
    }

    private static void writeRoutes(Ec2Call call, RouteTable table) {
        for (Route route : table.routes()) {
            String kind = route.destination().isIpv6() ? "destinationIpv6CidrBlock" : "destinationCidrBlock";
            writeRoute(call, table, kind, route.destination(), route.target(), route.origin());
        }
        table.listRoutes()
                .forEach((list, target) ->
                        writeRoute(call, table, "destinationPrefixListId", list, target, Route.Origin.CREATE_ROUTE));
    }

    private static void writeRoute(
            Ec2Call call,
            RouteTable table,
            String kind,
            Destination destination,
            RouteTarget target,
            Route.Origin origin) {
        call.xml().element("item", () -> {
            call.xml().text(kind, destination);
            writeTarget(call, target);
            call.xml()
                    .text("state", call.region().stateOf(table, target).wireName())
                    .text("origin", origin.wireName());
        });
    }

    private static void writeTarget(Ec2Call call, RouteTarget target) {
        switch (target) {
            case RouteTarget.Local local -> call.xml().text("gatewayId", "local");
            case RouteTarget.Firewall firewall -> call.xml().text("gatewayId", firewall);
            case RouteTarget.Nat nat -> call.xml().text("natGatewayId", nat);
            case RouteTarget.Gateway gateway -> call.xml().text("gatewayId", gateway);
            case RouteTarget.TransitGateway gateway -> call.xml().text("transitGatewayId", gateway);
            case RouteTarget.VpcPeering peering -> call.xml().text("vpcPeeringConnectionId", peering);
            case RouteTarget.Eni eni -> {
                RouteTableFilters.instanceOf(call.region(), target)
                        .ifPresent(id -> call.xml()
                                .text("instanceId", id)
                                .text("instanceOwnerId", call.ownerOf(new InstanceId(id))));
                call.xml().text("networkInterfaceId", eni);
            }
        }
    }

    private static void writeAssociation(Ec2Call call, RouteTable table, Association association) {
        call.xml()
                .text("routeTableAssociationId", association.id())
                .text("routeTableId", table.id())
                .text("main", association.isMain());
        if (association.subnet() != null) {
            call.xml().text("subnetId", association.subnet());
        }
        call.xml().element("associationState", () -> call.xml().text("state", "associated"));
    }
}

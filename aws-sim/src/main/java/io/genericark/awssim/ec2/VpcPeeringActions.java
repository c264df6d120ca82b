package io.genericark.awssim.ec2;

import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.ResourceId.VpcPeeringId;
import io.genericark.awssim.model.VpcPeering;
import io.genericark.awssim.world.operations.VpcPeeringOperations;
import java.util.List;
import java.util.Map;

/** Peerings of VPCs: requesting, accepting, describing, deleting. */
final class VpcPeeringActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateVpcPeeringConnection", VpcPeeringActions::create,
            "AcceptVpcPeeringConnection", VpcPeeringActions::accept,
            "DescribeVpcPeeringConnections", VpcPeeringActions::describe,
            "DeleteVpcPeeringConnection", VpcPeeringActions::delete);

    private VpcPeeringActions() {}

    private static void create(Ec2Call call) {
        VpcPeering.End peer = new VpcPeering.End(
                call.parameters().find("PeerRegion").orElse(call.region().name()),
                call.parameters().find("PeerOwnerId").orElse(call.boundary().account()),
                new VpcId(call.get("PeerVpcId")));
        answer(call, call.region().vpcPeering().create(new VpcId(call.get("VpcId")), peer));
    }

    private static void accept(Ec2Call call) {
        answer(call, call.region().vpcPeering().accept(id(call), call.boundary().account()));
    }

    private static void describe(Ec2Call call) {
        VpcPeeringOperations peerings = call.region().vpcPeering();
        String account = call.boundary().account();
        List<String> ids = call.parameters().list("VpcPeeringConnectionId");
        List<VpcPeering> asked = ids.isEmpty()
                ? peerings.of(account)
                : ids.stream()
                        .map(id -> peerings.get(new VpcPeeringId(id), account))
                        .toList();
        Filters<VpcPeering> filters = new Filters<VpcPeering>()
                .one("vpc-peering-connection-id", it -> it.id().value())
                .one("status-code", it -> it.status().wireName())
                .one("requester-vpc-info.vpc-id", it -> it.requester().vpc().value())
                .one("accepter-vpc-info.vpc-id", it -> it.accepter().vpc().value());
        Page<VpcPeering> page = Page.of(call, filters.apply(call.parameters(), asked));
        call.xml().set("vpcPeeringConnectionSet", page.items(), it -> write(call.xml(), it));
        page.writeToken(call);
    }

    private static void delete(Ec2Call call) {
        call.region().vpcPeering().delete(id(call), call.boundary().account());
        call.done();
    }

    private static VpcPeeringId id(Ec2Call call) {
        return new VpcPeeringId(call.get("VpcPeeringConnectionId"));
    }

    private static void answer(Ec2Call call, VpcPeering peering) {
        call.xml().element("vpcPeeringConnection", () -> write(call.xml(), peering));
    }

    private static void write(Xml xml, VpcPeering peering) {
        xml.text("vpcPeeringConnectionId", peering.id())
                .element("requesterVpcInfo", () -> write(xml, peering.requester()))
                .element("accepterVpcInfo", () -> write(xml, peering.accepter()))
                .element("status", () -> xml.text("code", peering.status().wireName()));
    }

    private static void write(Xml xml, VpcPeering.End end) {
        xml.text("vpcId", end.vpc()).text("ownerId", end.account()).text("region", end.region());
    }
}

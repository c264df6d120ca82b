package io.genericark.crossregion;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.VpcRoute;
import io.genericark.aws.vip.plan.NextHop;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.plan.VipChange.SourceDestCheckOff;
import io.genericark.aws.vip.topology.Destination;
import java.util.function.Function;
import software.amazon.awssdk.services.ec2.Ec2Client;

/** The writing calls of EC2 at one place. Each is sent at most once, and fails INDETERMINATE if its outcome is unknown. */
record Ec2Writes(Ec2Calls ec2) {

    void make(VipChange change) throws KitException {
        switch (change) {
            case SourceDestCheckOff off -> ec2.switchOffSourceDestCheck(off.eni());
            case RouteChange route -> write(route);
        }
    }

    private void write(RouteChange change) throws KitException {
        switch (change.to()) {
            case NextHop.ToAttachment(var attachment) -> {
                if (change.destination() instanceof Destination.PrefixList list) {
                    refer(change, list.id(), attachment.value());
                } else if (change.from().isPresent()) {
                    replace(change, attachment.value());
                } else {
                    create(change, attachment.value());
                }
            }
            case NextHop.ToEni _, NextHop.ToEndpoint _, NextHop.ToTgw _ -> {
                VpcRoute route = new VpcRoute(
                        change.table().value(),
                        change.destination().toString(),
                        change.to().toString());
                if (change.from().isPresent()) {
                    route.replace(ec2);
                } else {
                    route.create(ec2);
                }
            }
        }
    }

    private void send(RouteChange change, String done, Function<Ec2Client, ?> call) throws KitException {
        String what = "route " + change.destination() + " in " + change.table() + " was not " + done;
        ec2.write("ec2:" + change.operation(), what, call);
    }

    private void replace(RouteChange change, String attachment) throws KitException {
        send(
                change,
                "replaced",
                client -> client.replaceTransitGatewayRoute(request -> request.transitGatewayRouteTableId(
                                change.table().value())
                        .destinationCidrBlock(change.destination().toString())
                        .transitGatewayAttachmentId(attachment)
                        .overrideConfiguration(ec2.writeLimit())));
    }

    private void create(RouteChange change, String attachment) throws KitException {
        send(
                change,
                "created",
                client -> client.createTransitGatewayRoute(request -> request.transitGatewayRouteTableId(
                                change.table().value())
                        .destinationCidrBlock(change.destination().toString())
                        .transitGatewayAttachmentId(attachment)
                        .overrideConfiguration(ec2.writeLimit())));
    }

    private void refer(RouteChange change, String prefixList, String attachment) throws KitException {
        send(
                change,
                "replaced",
                client -> client.modifyTransitGatewayPrefixListReference(request -> request.transitGatewayRouteTableId(
                                change.table().value())
                        .prefixListId(prefixList)
                        .transitGatewayAttachmentId(attachment)
                        .overrideConfiguration(ec2.writeLimit())));
    }
}

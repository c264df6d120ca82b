package io.genericark.awssim.ec2;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.NetworkInterface.Attachment;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.AttachmentId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.Zone;
import io.genericark.awssim.world.operations.PrivateIps.Reassignment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** DescribeNetworkInterfaces, and creating, deleting, attaching and detaching them. */
final class InterfaceActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "DescribeNetworkInterfaces", InterfaceActions::describe,
            "CreateNetworkInterface", InterfaceActions::create,
            "DeleteNetworkInterface", InterfaceActions::delete,
            "AssignPrivateIpAddresses", InterfaceActions::assign,
            "UnassignPrivateIpAddresses", InterfaceActions::unassign,
            "AttachNetworkInterface", InterfaceActions::attach,
            "DetachNetworkInterface", InterfaceActions::detach);

    private InterfaceActions() {}

    private static void describe(Ec2Call call) {
        List<NetworkInterface> asked =
                call.asked("NetworkInterfaceId", EniId::new, call.region().interfaces());
        Page<NetworkInterface> page = Page.of(call, filters(call).apply(call.parameters(), asked));
        call.xml().set("networkInterfaceSet", page.items(), eni -> InterfaceXml.write(call, eni));
        page.writeToken(call);
    }

    private static void create(Ec2Call call) {
        NetworkInterface eni = call.region()
                .networking()
                .create(
                        new SubnetId(call.get("SubnetId")),
                        call.parameters().find("PrivateIpAddress").orElse(null),
                        call.parameters().find("Description").orElse(""),
                        call.newTags("network-interface"));
        SecurityGroupActions.assign(call, eni.id(), "SecurityGroupId");
        call.xml()
                .element(
                        "networkInterface",
                        () -> InterfaceXml.write(
                                call, call.region().interfaces().get(eni.id())));
    }

    private static void delete(Ec2Call call) {
        call.region().networking().delete(new EniId(call.get("NetworkInterfaceId")));
        call.done();
    }

    private static void assign(Ec2Call call) {
        EniId eni = new EniId(call.get("NetworkInterfaceId"));
        List<String> ips = call.parameters().list("PrivateIpAddress");
        int count = call.parameters().integer("SecondaryPrivateIpAddressCount", 0);
        if (ips.isEmpty() && count < 1) {
            throw AwsError.missingParameter("PrivateIpAddress or SecondaryPrivateIpAddressCount");
        }
        if (!ips.isEmpty() && count > 0) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination", "The request must contain either private addresses or their count.");
        }
        List<String> assigned = ips;
        if (ips.isEmpty()) {
            assigned = call.region().privateIps().assign(eni, count);
        } else {
            call.region()
                    .privateIps()
                    .assign(
                            eni,
                            ips,
                            call.parameters().isTrue("AllowReassignment")
                                    ? Reassignment.ALLOWED
                                    : Reassignment.REFUSED);
        }
        call.xml().text("networkInterfaceId", eni);
        call.xml()
                .set("assignedPrivateIpAddressesSet", assigned, ip -> call.xml().text("privateIpAddress", ip));
        call.done();
    }

    private static void unassign(Ec2Call call) {
        List<String> ips = call.parameters().list("PrivateIpAddress");
        if (ips.isEmpty()) {
            throw AwsError.missingParameter("PrivateIpAddress");
        }
        call.region().privateIps().unassign(new EniId(call.get("NetworkInterfaceId")), ips);
        call.done();
    }

    private static void attach(Ec2Call call) {
        call.get("DeviceIndex");
        AttachmentId id = call.region()
                .networking()
                .attach(
                        new EniId(call.get("NetworkInterfaceId")),
                        new InstanceId(call.get("InstanceId")),
                        call.parameters().integer("DeviceIndex", 0),
                        OnTermination.KEEP);
        call.xml().text("attachmentId", id);
    }

    private static void detach(Ec2Call call) {
        call.region().networking().detach(new AttachmentId(call.get("AttachmentId")));
        call.done();
    }

    private static Filters<NetworkInterface> filters(Ec2Call call) {
        Region region = call.region();
        return new Filters<NetworkInterface>()
                .one("network-interface-id", e -> e.id().value())
                .one("vpc-id", e -> e.vpc().value())
                .one("subnet-id", e -> e.subnet().value())
                .one("availability-zone", e -> zone(call, e).name())
                .one("availability-zone-id", e -> zone(call, e).id())
                .one("description", NetworkInterface::text)
                .one("mac-address", NetworkInterface::mac)
                .one("owner-id", e -> region.ownership().of(e.id()))
                .one("status", InterfaceXml::status)
                .one(
                        "source-dest-check",
                        e -> String.valueOf(e.sourceDestCheck().enabled()))
                .one("private-ip-address", NetworkInterface::primaryIp)
                .many("addresses.private-ip-address", NetworkInterface::privateIps)
                .optional(
                        "attachment.instance-id",
                        e -> attachment(e, a -> a.instance().value()))
                .optional("attachment.attachment-id", e -> attachment(e, a -> a.id().value()))
                .optional("attachment.device-index", e -> attachment(e, a -> String.valueOf(a.device())))
                .optional("attachment.status", e -> attachment(e, a -> "attached"));
    }

    /** The zone of an interface as the caller knows it. */
    static Zone zone(Ec2Call call, NetworkInterface eni) {
        return call.zone(call.region().subnets().get(eni.subnet()).zone());
    }

    private static Optional<String> attachment(NetworkInterface eni, Function<Attachment, String> field) {
        return Optional.ofNullable(eni.attachment()).map(field);
    }
}

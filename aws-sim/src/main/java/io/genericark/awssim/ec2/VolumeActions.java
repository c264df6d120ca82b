package io.genericark.awssim.ec2;

import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.model.Volume.Attachment;
import io.genericark.awssim.model.Volume.MultiAttach;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Zone;
import io.genericark.awssim.world.operations.VolumeOperations;
import io.genericark.awssim.world.operations.VolumeOperations.Detachment;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** DescribeVolumes, and creating, attaching and detaching them. */
final class VolumeActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "DescribeVolumes", VolumeActions::describe,
            "CreateVolume", VolumeActions::create,
            "AttachVolume", VolumeActions::attach,
            "DetachVolume", VolumeActions::detach);

    private VolumeActions() {}

    private static void describe(Ec2Call call) {
        call.region().storage().settle();
        List<Volume> asked = call.asked("VolumeId", VolumeId::new, call.region().volumes());
        Page<Volume> page = Page.of(call, filters(call).apply(call.parameters(), asked));
        call.xml().set("volumeSet", page.items(), volume -> write(call, volume));
        page.writeToken(call);
    }

    private static void create(Ec2Call call) {
        int size = call.parameters().integer("Size", 0);
        if (size < 1) {
            throw AwsError.missingParameter("size/snapshot");
        }
        Volume volume = call.region()
                .storage()
                .create(
                        zone(call, call.get("AvailabilityZone")),
                        call.parameters().find("VolumeType").orElse("gp2"),
                        size,
                        call.parameters().isTrue("MultiAttachEnabled") ? MultiAttach.ON : MultiAttach.OFF,
                        call.newTags("volume"));
        write(call, volume);
    }

    /** This world's name for the zone that the caller knows by this one. */
    private static String zone(Ec2Call call, String name) {
        return call.region().zonesOf(AwsWorld.ACCOUNT).stream()
                .map(Zone::name)
                .filter(own -> call.zone(own).name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> AwsError.badRequest("InvalidZone.NotFound", "The zone '" + name + "' does not exist."));
    }

    private static void attach(Ec2Call call) {
        VolumeId volume = new VolumeId(call.get("VolumeId"));
        Attachment started = call.region()
                .storage()
                .attach(
                        volume,
                        new InstanceId(call.get("InstanceId")),
                        call.get("Device"),
                        call.world().volumeDelay());
        if (call.region().volumes().get(volume).isLocked() && !call.parameters().isTrue("DryRun")) {
            throw AwsError.badRequest(
                    "CustomerKeyHasBeenRevoked",
                    "Volume " + volume + " cannot be attached. The encrypted volume was unable to access the KMS key.");
        }
        writeAttachment(call.xml(), volume, started);
    }

    private static void detach(Ec2Call call) {
        VolumeId volume = new VolumeId(call.get("VolumeId"));
        Attachment started = call.region()
                .storage()
                .detach(
                        volume,
                        call.parameters().find("InstanceId").map(InstanceId::new),
                        call.parameters().isTrue("Force") ? Detachment.FORCED : Detachment.NORMAL,
                        call.world().volumeDelay());
        writeAttachment(call.xml(), volume, started);
    }

    /** The block devices of an instance. */
    static void writeInsideInstance(Ec2Call call, InstanceId instance) {
        Xml xml = call.xml();
        List<Volume> attached = call.region().volumes().all().stream()
                .filter(volume -> volume.attachmentTo(instance).isPresent())
                .toList();
        xml.text("rootDeviceName", VolumeOperations.ROOT_DEVICE).set("blockDeviceMapping", attached, volume -> {
            Attachment attachment = volume.attachmentTo(instance).orElseThrow();
            xml.text("deviceName", attachment.device()).element("ebs", () -> writeState(xml, volume.id(), attachment));
        });
    }

    private static void write(Ec2Call call, Volume volume) {
        Xml xml = call.xml();
        Zone zone = call.zone(volume.zone());
        xml.text("volumeId", volume.id())
                .text("size", volume.size())
                .text("availabilityZone", zone.name())
                .text("availabilityZoneId", zone.id())
                .text("status", volume.status())
                .text("volumeType", volume.type())
                .text("encrypted", volume.key().isPresent())
                .text("multiAttachEnabled", volume.multiAttach() == MultiAttach.ON)
                .set("attachmentSet", volume.attachments(), it -> writeAttachment(xml, volume.id(), it));
        volume.key().ifPresent(key -> xml.text("kmsKeyId", key.arn()));
        call.writeTags(volume.tags());
    }

    private static void writeAttachment(Xml xml, VolumeId volume, Attachment attachment) {
        xml.text("instanceId", attachment.instance()).text("device", attachment.device());
        writeState(xml, volume, attachment);
    }

    private static void writeState(Xml xml, VolumeId volume, Attachment attachment) {
        xml.text("volumeId", volume)
                .text("status", status(attachment))
                .text("attachTime", attachment.attachTime().truncatedTo(ChronoUnit.SECONDS))
                .text("deleteOnTermination", attachment.onTermination() == OnTermination.DELETE);
    }

    private static String status(Attachment attachment) {
        return attachment.state().name().toLowerCase(Locale.ROOT);
    }

    private static Filters<Volume> filters(Ec2Call call) {
        return new Filters<Volume>()
                .one("volume-id", v -> v.id().value())
                .one("status", Volume::status)
                .one("availability-zone", v -> call.zone(v.zone()).name())
                .many(
                        "attachment.instance-id",
                        v -> v.attachments().stream()
                                .map(it -> it.instance().value())
                                .toList());
    }
}

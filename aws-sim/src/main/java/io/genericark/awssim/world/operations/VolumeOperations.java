package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.model.Volume.Attachment;
import io.genericark.awssim.model.Volume.Guest;
import io.genericark.awssim.model.Volume.MultiAttach;
import io.genericark.awssim.model.Volume.State;
import io.genericark.awssim.world.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates, attaches and detaches EBS volumes, with the checks that EC2 makes. */
public final class VolumeOperations {
    /** The root device name of every instance. No volume is attached there unless a test does it. */
    public static final String ROOT_DEVICE = "/dev/xvda";

    private static final Set<String> MULTI_ATTACH_TYPES = Set.of("io1", "io2");

    private final Region region;

    public VolumeOperations(Region region) {
        this.region = region;
    }

    /** Whether a detachment waits for the operating system. */
    public enum Detachment {
        NORMAL,
        FORCED
    }

    /** A volume that is available at once. */
    public Volume create(String zone, String type, int size, MultiAttach multiAttach, Tags tags) {
        if (multiAttach == MultiAttach.ON && !MULTI_ATTACH_TYPES.contains(type)) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "The parameter multi-attach-enabled is not supported for " + type + " volumes.");
        }
        return put(new Volume(
                new VolumeId(region.newIds().next("vol")),
                zone,
                type,
                size,
                multiAttach,
                Optional.empty(),
                List.of(),
                tags));
    }

    public Volume encrypt(VolumeId id, KmsKey key) {
        return put(region.volumes().get(id).with(key));
    }

    /** Starts an attachment, which is {@code attaching} for this time. */
    public Attachment attach(VolumeId id, InstanceId instanceId, String device, Duration delay) {
        settle();
        Volume volume = region.volumes().get(id);
        Instance instance = region.instances().get(instanceId);
        if (!instance.isRunning() && instance.state() != Instance.State.STOPPED) {
            throw AwsError.badRequest("IncorrectState", "Instance '" + instanceId + "' is not 'running'.");
        }
        if (!volume.zone().equals(instance.zone())) {
            throw AwsError.badRequest(
                    "InvalidVolume.ZoneMismatch",
                    "The volume '" + id + "' is not in the same availability zone as instance '" + instanceId + "'");
        }
        if (volume.attachmentTo(instanceId).isPresent()
                || (volume.multiAttach() == MultiAttach.OFF
                        && !volume.attachments().isEmpty())) {
            throw AwsError.badRequest("VolumeInUse", id + " is already attached to an instance");
        }
        requireFree(instanceId, device);
        Instant now = region.clock().instant();
        Attachment started = new Attachment(
                instanceId, device, now, State.ATTACHING, now.plus(delay), Guest.RELEASES, OnTermination.KEEP);
        put(volume.withAttachments(
                Stream.concat(volume.attachments().stream(), Stream.of(started)).toList()));
        return started;
    }

    private void requireFree(InstanceId instance, String device) {
        String invalid = "Invalid value '" + device + "' for unixDevice. ";
        if (!device.matches("(/dev/)?(sd[a-z]|sda1|xvd[a-d]?[a-z])")) {
            throw AwsError.invalidValue(invalid + "It is not a valid EBS device name.");
        }
        if (region.volumes().all().stream()
                .flatMap(volume -> volume.attachmentTo(instance).stream())
                .anyMatch(other -> letters(other.device()).equals(letters(device)))) {
            throw AwsError.invalidValue(invalid + "Attachment point " + device + " is already in use");
        }
    }

    private static String letters(String device) {
        return device.replaceFirst("^(/dev/)?(sd|xvd)", "");
    }

    /** Starts a detachment, which is {@code detaching} for this time; with an instance, only from that one. */
    public Attachment detach(VolumeId id, Optional<InstanceId> from, Detachment detachment, Duration delay) {
        settle();
        Attachment attachment = attachment(region.volumes().get(id), from);
        if (attachment.device().equals(ROOT_DEVICE) && !isStopped(attachment)) {
            throw AwsError.badRequest(
                    "IncorrectState",
                    "Unable to detach root volume '" + id + "' from instance '" + attachment.instance() + "'");
        }
        Attachment started = attachment
                .in(State.DETACHING, region.clock().instant().plus(delay))
                .with(detachment == Detachment.FORCED ? Guest.RELEASES : attachment.guest());
        change(id, attachment.instance(), _ -> started);
        return started;
    }

    private static Attachment attachment(Volume volume, Optional<InstanceId> from) {
        if (volume.attachments().isEmpty()) {
            throw AwsError.badRequest("IncorrectState", "Volume '" + volume.id() + "' is in the 'available' state.");
        }
        if (from.isPresent()) {
            return volume.attachmentTo(from.get())
                    .orElseThrow(() -> AwsError.badRequest(
                            "InvalidAttachment.NotFound",
                            "The volume " + volume.id() + " is not attached to instance " + from.get()));
        }
        if (volume.multiAttach() == MultiAttach.ON) {
            throw AwsError.missingParameter("InstanceId");
        }
        return volume.attachments().getFirst();
    }

    /** Ends the attachments and detachments whose time has come. */
    public void settle() {
        region.compute().settle();
        for (Volume volume : region.volumes().all()) {
            if (!volume.attachments().isEmpty()) {
                put(volume.withAttachments(volume.attachments().stream()
                        .flatMap(it -> settled(it).stream())
                        .toList()));
            }
        }
    }

    private Optional<Attachment> settled(Attachment it) {
        if (region.clock().instant().isBefore(it.until())) {
            return Optional.of(it);
        }
        return switch (it.state()) {
            case ATTACHING, ATTACHED -> Optional.of(it.in(State.ATTACHED, it.until()));
            case DETACHING, BUSY ->
                it.guest() == Guest.HOLDS && !isStopped(it)
                        ? Optional.of(it.in(State.BUSY, it.until()))
                        : Optional.empty();
        };
    }

    private boolean isStopped(Attachment attachment) {
        return region.instances().get(attachment.instance()).state() == Instance.State.STOPPED;
    }

    /** Deletes or detaches the volumes of a terminated instance. */
    void instanceGone(InstanceId instance) {
        for (Volume volume : region.volumes().all()) {
            List<Attachment> others = volume.attachments().stream()
                    .filter(it -> !it.instance().equals(instance))
                    .toList();
            boolean deletes = volume.attachmentTo(instance)
                    .filter(it -> it.onTermination() == OnTermination.DELETE)
                    .isPresent();
            if (deletes && others.isEmpty()) {
                region.volumes().remove(volume.id());
            } else {
                put(volume.withAttachments(others));
            }
        }
    }

    public Volume change(VolumeId id, InstanceId instance, UnaryOperator<Attachment> change) {
        Volume volume = region.volumes().get(id);
        Attachment old = attachment(volume, Optional.of(instance));
        return put(volume.withAttachments(volume.attachments().stream()
                .map(it -> it.equals(old) ? change.apply(it) : it)
                .toList()));
    }

    private Volume put(Volume volume) {
        region.volumes().put(volume.id(), volume);
        return volume;
    }
}

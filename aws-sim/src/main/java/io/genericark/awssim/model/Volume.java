package io.genericark.awssim.model;

import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.VolumeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An EBS volume. It holds no data.
 *
 * @param size in GiB
 * @param key empty if it is not encrypted
 * @param attachments at most one, unless Multi-Attach is on
 */
public record Volume(
        VolumeId id,
        String zone,
        String type,
        int size,
        MultiAttach multiAttach,
        Optional<KmsKey> key,
        List<Attachment> attachments,
        Tags tags)
        implements Resource {

    /** Whether several instances may have the volume at the same time. */
    public enum MultiAttach {
        ON,
        OFF
    }

    /** The states of an attachment; one that has ended is no longer listed. */
    public enum State {
        ATTACHING,
        ATTACHED,
        DETACHING,
        /** Asked to detach, but the operating system does not release it. */
        BUSY
    }

    /** What the operating system of the instance does when EC2 asks for the volume. */
    public enum Guest {
        RELEASES,
        /** The instance does not release the volume: it has it mounted, or hangs. */
        HOLDS
    }

    /**
     * Ties the volume to an instance.
     *
     * @param device the name that AttachVolume was given
     * @param until when {@code attaching} or {@code detaching} ends
     */
    public record Attachment(
            InstanceId instance,
            String device,
            Instant attachTime,
            State state,
            Instant until,
            Guest guest,
            OnTermination onTermination) {

        public Attachment in(State changed, Instant end) {
            return new Attachment(instance, device, attachTime, changed, end, guest, onTermination);
        }

        public Attachment with(Guest changed) {
            return new Attachment(instance, device, attachTime, state, until, changed, onTermination);
        }

        public Attachment with(OnTermination changed) {
            return new Attachment(instance, device, attachTime, state, until, guest, changed);
        }
    }

    public Volume {
        attachments = List.copyOf(attachments);
    }

    public Optional<Attachment> attachmentTo(InstanceId instance) {
        return attachments.stream().filter(it -> it.instance().equals(instance)).findFirst();
    }

    /** The volume's status as EC2 writes it. */
    public String status() {
        return attachments.isEmpty() ? "available" : "in-use";
    }

    public Volume withAttachments(List<Attachment> changed) {
        return new Volume(id, zone, type, size, multiAttach, key, changed, tags);
    }

    public Volume with(KmsKey changed) {
        return new Volume(id, zone, type, size, multiAttach, Optional.of(changed), attachments, tags);
    }

    /** Whether EC2 cannot use its key for the caller. */
    public boolean isLocked() {
        return key.filter(it -> !it.isUsable()).isPresent();
    }

    @Override
    public Volume withTags(Tags changed) {
        return new Volume(id, zone, type, size, multiAttach, key, attachments, changed);
    }
}

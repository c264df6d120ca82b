package io.genericark.ebsvolume;

import io.genericark.aws.identity.InstanceIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The observed state.
 *
 * @param own this node's instance
 * @param instances this one and those of the parameter, by id, as far as EC2 knows them; none if a check did not need them
 * @param detaching for how long this node has seen the volume detaching; empty if it is not, or this node has forced it
 */
record ObservedVolume(
        String region,
        InstanceIdentity own,
        Volume volume,
        Map<String, Instance> instances,
        Disk disk,
        Optional<Duration> detaching) {

    ObservedVolume {
        instances = Map.copyOf(instances);
    }

    ObservedVolume with(Map<String, Instance> read) {
        return new ObservedVolume(region, own, volume, read, disk, detaching);
    }

    Optional<Instance> instance(String id) {
        return Optional.ofNullable(instances.get(id));
    }

    /** The attachment to this node's instance. */
    Optional<Attachment> here() {
        return volume.attachmentTo(own.instance());
    }

    /**
     * An EBS volume.
     *
     * @param state as EC2 writes it, such as {@code in-use}
     * @param key the KMS key, if it is encrypted
     */
    record Volume(
            String id,
            String zone,
            String state,
            boolean multiAttach,
            Optional<String> key,
            List<Attachment> attachments) {

        Volume {
            attachments = List.copyOf(attachments);
        }

        Optional<Attachment> attachmentTo(String instance) {
            return attachments.stream()
                    .filter(it -> it.instance().equals(instance))
                    .findFirst();
        }
    }

    /**
     * An attachment that has not ended.
     *
     * @param since tells it from an earlier or later one to the same instance
     */
    record Attachment(String instance, String deviceName, Instant since, Phase phase, boolean deleteOnTermination) {}

    /** The state of an attachment. */
    enum Phase {
        ATTACHING,
        ATTACHED,
        /** The volume is being detached. This includes EC2's {@code busy}, where the instance does not release it. */
        DETACHING
    }

    /**
     * An EC2 instance.
     *
     * @param state as EC2 writes it, such as {@code running}
     * @param deviceNames those that its volumes have
     */
    record Instance(String zone, String state, String rootDeviceName, List<String> deviceNames) {

        Instance {
            deviceNames = List.copyOf(deviceNames);
        }

        /** Whether it certainly has nothing left to write; one that is stopping may have. */
        boolean isOff() {
            return state.equals("stopped") || state.equals("terminated");
        }
    }

    /** The volume in this node's operating system. */
    sealed interface Disk {
        /** This is a Xen instance, whose disks do not say which volume they are. */
        record Unidentifiable() implements Disk {}

        /** There is no device, or udev has not made its link yet. */
        record Absent() implements Disk {}

        /** The device is ready, and the kernel does not use it. */
        record Idle() implements Disk {}

        /**
         * The kernel uses the device or one of its partitions.
         *
         * @param uses such as {@code /dev/nvme1n1 is mounted on /data}
         */
        record InUse(String uses) implements Disk {}
    }
}

package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.ebsvolume.ObservedVolume.Attachment;
import io.genericark.ebsvolume.ObservedVolume.Disk;
import io.genericark.ebsvolume.ObservedVolume.Instance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What keeps a volume from being attached to this node, and what to do about it. Pure. */
record Refusals(VolumeSettings wanted, ObservedVolume seen) {

    static final String ACROSS_ZONES =
            "for nodes in several zones, give each its own volume and replicate them with the"
                    + " kit drbd (docs/guides/replicated-disk.md)";

    private static final Set<String> USABLE = Set.of("creating", "available", "in-use");

    /** Why the kit does not manage this volume on this node, wherever it is attached. */
    Optional<KitException> unsuitable() {
        ObservedVolume.Volume volume = seen.volume();
        if (!volume.zone().equals(seen.own().zone())) {
            return refusal(
                    "it is in " + volume.zone() + " and this node is in "
                            + seen.own().zone() + "; an EBS volume cannot leave its availability zone",
                    ACROSS_ZONES);
        }
        if (volume.multiAttach()) {
            return refusal(
                    "it has Multi-Attach enabled, so EC2 would let two nodes write to it at the same time",
                    "detach it, then `aws ec2 modify-volume --no-multi-attach-enabled --volume-id " + volume.id()
                            + "`; an io1 volume must be replaced, from a snapshot");
        }
        if (seen.disk() instanceof Disk.Unidentifiable) {
            return refusal(
                    "this is a Xen instance, on which the kit cannot tell which disk is the volume",
                    "change to a Nitro instance type, such as t3 or m5");
        }
        if (!USABLE.contains(volume.state())) {
            return refusal(
                    "its state is " + volume.state(),
                    "create a volume from a snapshot, and set the parameter volume to it");
        }
        return volume.attachments().stream()
                .filter(this::isRoot)
                .findFirst()
                .flatMap(it -> refusal(
                        "it is the root volume of " + it.instance(), "set the parameter volume to a data volume"));
    }

    private boolean isRoot(Attachment attachment) {
        return seen.instance(attachment.instance())
                .filter(it -> it.rootDeviceName().equals(attachment.deviceName()))
                .isPresent();
    }

    /** Why the volume stays with the instance that has it. */
    Optional<KitException> immovable() {
        return seen.volume().attachments().stream()
                .map(Attachment::instance)
                .filter(it -> !wanted.instances().contains(it)
                        && !it.equals(seen.own().instance()))
                .findFirst()
                .flatMap(stranger -> refusal(
                        "it is attached to " + stranger + ", which is not in the parameter instances and may be writing"
                                + " to it",
                        "if that is a node of this resource, add it to instances; otherwise unmount the volume there,"
                                + " then `aws ec2 detach-volume --volume-id " + wanted.volume() + " --instance-id "
                                + stranger + "`"));
    }

    /**
     * The refusal while a detached volume is still in use here: another node may have changed the data, so what the kernel
     * caches must go first.
     */
    KitException stillUsed(String uses) {
        return new KitException(
                Kind.BROKEN,
                what(),
                "EC2 reports it as " + (seen.here().isPresent() ? "detaching from" : "not attached to")
                        + " this instance, but " + uses,
                "end that use, or reboot this node");
    }

    /** The device name for the attachment; empty if none is free. EC2 takes sdf and xvdf for the same name. */
    Optional<String> freeDeviceName() {
        List<String> taken = seen.instance(seen.own().instance()).map(Instance::deviceNames).stream()
                .flatMap(List::stream)
                .filter(name ->
                        seen.here().filter(it -> it.deviceName().equals(name)).isEmpty())
                .map(Refusals::letters)
                .toList();
        Stream<String> names = wanted.deviceName().isPresent()
                ? wanted.deviceName().stream()
                : IntStream.rangeClosed('f', 'z').mapToObj(letter -> "/dev/sd" + (char) letter);
        return names.filter(name -> !taken.contains(letters(name))).findFirst();
    }

    private static String letters(String deviceName) {
        return deviceName.replaceFirst("^(/dev/)?(sd|xvd)", "");
    }

    KitException noDeviceName() {
        return new KitException(
                Kind.DENIED,
                what(),
                "this instance already uses " + wanted.deviceName().orElse("all names from /dev/sdf to /dev/sdz"),
                "set the parameter device-name to a free one, such as /dev/xvdba");
    }

    private Optional<KitException> refusal(String why, String next) {
        return Optional.of(new KitException(Kind.DENIED, what(), why, next));
    }

    private String what() {
        return wanted.volume() + " cannot be used on this node";
    }
}

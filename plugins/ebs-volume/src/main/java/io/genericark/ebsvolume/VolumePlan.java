package io.genericark.ebsvolume;

import static io.genericark.aws.Reconciliation.inService;
import static io.genericark.aws.Reconciliation.pending;

import io.genericark.api.KitException;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ServiceState;
import io.genericark.ebsvolume.ObservedVolume.Attachment;
import io.genericark.ebsvolume.ObservedVolume.Disk;
import io.genericark.ebsvolume.ObservedVolume.Instance;
import io.genericark.ebsvolume.ObservedVolume.Phase;
import io.genericark.ebsvolume.VolumeChange.Attach;
import io.genericark.ebsvolume.VolumeChange.Detach;
import io.genericark.ebsvolume.VolumeChange.Force;
import io.genericark.ebsvolume.VolumeChange.Transition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans the steps that bring the volume to this node, or detach it from here. Pure.
 *
 * <table>
 *   <caption>What a restore does next</caption>
 *   <tr><th>the volume is</th><th>to this instance</th><th>to another one</th></tr>
 *   <tr><td>attaching</td><td>wait</td><td>detach</td></tr>
 *   <tr><td>attached</td><td>wait for the device, then in service</td><td>detach</td></tr>
 *   <tr><td>detaching, busy</td><td>wait</td><td>wait; force it if it is stuck and that is allowed</td></tr>
 *   <tr><td>available</td><td colspan="2">attach</td></tr>
 * </table>
 *
 * <p>Two nodes never have the volume at once, because EC2 attaches it only while it is available; Multi-Attach is refused. Taking it
 * from another node is safe because a restore runs only after that node has stopped its resources or lost its lease. That says nothing
 * about an instance outside the cluster, which therefore keeps the volume. Nothing is detached unless an attachment can follow.
 */
final class VolumePlan {

    /** The time that even a stopped instance gets for a normal detachment, because AWS calls force a last resort. */
    private static final Duration FORCE_STOPPED_AFTER = Duration.ofSeconds(10);

    private final VolumeSettings wanted;
    private final ObservedVolume observed;
    private final String volume;
    private final Refusals refusals;

    VolumePlan(VolumeSettings wanted, ObservedVolume observed) {
        this.wanted = wanted;
        this.observed = observed;
        this.volume = wanted.volume();
        this.refusals = new Refusals(wanted, observed);
    }

    Reconciliation<VolumeChange> restore() {
        return steps().with(remarks());
    }

    private Reconciliation<VolumeChange> steps() {
        Optional<KitException> unsuitable = refusals.unsuitable();
        if (unsuitable.isPresent()) {
            return Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, unsuitable.get());
        }
        Optional<Attachment> here = observed.here();
        if (here.isPresent() && here.get().phase() != Phase.DETACHING) {
            return arriving(here.get());
        }
        if (observed.disk() instanceof Disk.InUse(String uses)) {
            // Without an attachment, EC2 and the kernel disagree, and EC2's answer may be an old one.
            return Reconciliation.impossible(
                    here.isPresent() ? ServiceState.OUT_OF_SERVICE : ServiceState.UNKNOWN, refusals.stillUsed(uses));
        }
        Optional<KitException> immovable = refusals.immovable();
        return immovable.isPresent() ? Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, immovable.get()) : move();
    }

    private Reconciliation<VolumeChange> arriving(Attachment here) {
        if (here.phase() == Phase.ATTACHING) {
            return observed.disk() instanceof Disk.InUse ? inService() : pending(List.of(attached(), device()));
        }
        return observed.disk() instanceof Disk.Absent ? pending(List.of(device())) : inService();
    }

    private Reconciliation<VolumeChange> move() {
        Optional<String> deviceName = refusals.freeDeviceName();
        if (deviceName.isEmpty()) {
            return Reconciliation.impossible(ServiceState.OUT_OF_SERVICE, refusals.noDeviceName());
        }
        List<VolumeChange> steps = new ArrayList<>();
        for (Attachment attachment : observed.volume().attachments()) {
            if (attachment.phase() != Phase.DETACHING) {
                steps.add(new Detach(observed.region(), volume, attachment, Force.NO));
            } else if (mayForce(attachment)) {
                steps.add(new Detach(observed.region(), volume, attachment, Force.YES));
            }
            steps.add(detached(attachment));
        }
        steps.add(
                new Attach(observed.region(), observed.volume(), observed.own().instance(), deviceName.get()));
        steps.add(attached());
        steps.add(device());
        return pending(steps);
    }

    /**
     * Whether an attachment has been detaching for long enough to force it. Never true for this instance, which might be
     * unable to attach the volume again until it reboots.
     */
    private boolean mayForce(Attachment attachment) {
        boolean off =
                observed.instance(attachment.instance()).filter(Instance::isOff).isPresent();
        return !isOwn(attachment)
                && (off ? Optional.of(FORCE_STOPPED_AFTER) : wanted.forceAfter())
                        .flatMap(limit -> observed.detaching().filter(time -> time.compareTo(limit) >= 0))
                        .isPresent();
    }

    private Transition detached(Attachment from) {
        String instance = from.instance();
        String state = observed.instance(instance).map(Instance::state).orElse("unknown to EC2");
        return waitUntil(
                "it is detached from " + instance,
                volume + " is still detaching from " + instance + ", which is " + state,
                isOwn(from)
                        ? "end what uses the device on this node, or reboot it"
                        : "unmount it there, or stop that instance: `aws ec2 stop-instances --force --instance-ids "
                                + instance + "`. To automate that, use fencing with ec2-fencing, or set force-after");
    }

    private Transition attached() {
        return waitUntil(
                "it is attached",
                volume + " is still attaching to this node's " + observed.own().instance(),
                "set the parameter device-name to another name, or reboot this node: a forced detachment can leave a"
                        + " name blocked");
    }

    private Transition device() {
        return waitUntil(
                "Linux has " + BlockDevices.link(volume),
                volume + " is attached, but this node has no " + BlockDevices.link(volume),
                "check `lsblk -o +SERIAL` and `journalctl -k` on this node");
    }

    private Transition waitUntil(String until, String why, String next) {
        return new Transition(observed.region(), volume, until, why, next);
    }

    private boolean isOwn(Attachment attachment) {
        return attachment.instance().equals(observed.own().instance());
    }

    private List<String> remarks() {
        List<String> remarks = new ArrayList<>();
        if (!wanted.instances().contains(observed.own().instance())) {
            remarks.add(
                    "this node's " + observed.own().instance() + " is not in the parameter instances, so no other node"
                            + " can take " + volume + " from it after a failure. Next: add it");
        }
        for (Attachment it : observed.volume().attachments()) {
            if (it.deleteOnTermination()) {
                remarks.add(volume + " is deleted when " + it.instance() + " is terminated. Next: `aws ec2"
                        + " modify-instance-attribute --instance-id " + it.instance() + " --block-device-mappings"
                        + " 'DeviceName=" + it.deviceName() + ",Ebs={DeleteOnTermination=false}'`");
            }
        }
        return remarks;
    }

    /** Starts the detachment from this instance; the next restore waits for its end. A volume that the kit refuses stays. */
    List<VolumeChange> remove() {
        return observed
                .here()
                .filter(it ->
                        it.phase() != Phase.DETACHING && refusals.unsuitable().isEmpty())
                .<VolumeChange>map(it -> new Detach(observed.region(), volume, it, Force.NO))
                .stream()
                .toList();
    }
}

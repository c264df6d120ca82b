package io.genericark.ebsvolume;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.aws.Ec2Kit;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.identity.InstanceIdentity;
import io.genericark.ebsvolume.ObservedVolume.Disk;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.pf4j.Extension;

/**
 * The kit {@code ebs-volume}. In service means that the volume is attached to this node's instance and that Linux has its device. Its
 * restore needs no release step: an attached volume that nothing uses is harmless, and the next node detaches it.
 */
@Extension
public final class EbsVolumeKit extends Ec2Kit<ObservedVolume, VolumeChange> implements Preflight, StandbyCheck {

    /** The kit's description. Its restore timeout allows for waiting until fencing has stopped the former owner's instance. */
    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "ebs-volume",
            "0.7.0",
            "Attaches an EBS volume to this node's instance, within one availability zone.",
            VolumeSettings.SPECS,
            new ActionTimeouts(
                    Duration.ofMinutes(5), Duration.ofSeconds(20), Duration.ofSeconds(10), Duration.ofMinutes(2)));

    /** The time limit for examining the volume's key before a planned move. The service still runs meanwhile. */
    private static final Duration LONGEST_KEY_CHECK = Duration.ofSeconds(5);

    private static final String END_THE_USE = "unmount it, or deactivate what holds it, such as an LVM volume group";

    private final BlockDevices devices;
    private final DetachmentClock detachments;

    /** The constructor that the runtime calls. */
    public EbsVolumeKit() {
        this(new AwsNode(), new BlockDevices(Path.of("/")), Thread::sleep, System::nanoTime);
    }

    EbsVolumeKit(AwsNode node, BlockDevices devices, Pause pause, LongSupplier nanos) {
        super(DESCRIPTOR, node, pause);
        this.devices = devices;
        this.detachments = new DetachmentClock(nanos);
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(
                this, Ability.EXTERNAL, Ability.EXCLUSIVE_DISK, Ability.LINUX_ONLY, Ability.CONCURRENT_INSPECTIONS);
    }

    /**
     * Fails while the kernel uses the volume, or may, so that no node takes it from under a file system. The failure of an external kit holds the
     * move up only with a release step that fails, too. Otherwise it succeeds even without AWS, and well before its timeout.
     */
    @Override
    public void remove(KitContext ctx) throws KitException {
        String volume = ctx.parameters().text("volume");
        try {
            requireUnused(volume);
        } catch (KitException e) {
            devices.stepsThatFailWhileInUse(volume).forEach(ctx::letGo);
            throw e;
        }
        try {
            var detachment = Parallel.one(node.scheduler(), ctx.timeLeft().dividedBy(2), () -> {
                release(ctx, (wanted, observed) -> new VolumePlan(VolumeSettings.of(wanted), observed).remove());
                return volume;
            });
            Parallel.result(detachment, "the call to AWS");
        } catch (KitException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            ctx.warn(volume + " may still be attached to this node; the next node detaches it: " + e.getMessage());
        }
    }

    private void requireUnused(String volume) throws KitException {
        if (devices.find(volume) instanceof Disk.InUse(String uses)) {
            throw new KitException(Kind.BROKEN, volume + " was not detached", uses, END_THE_USE);
        }
    }

    @Override
    public List<Finding> standbyCheck(KitContext ctx) throws KitException {
        String volume = ctx.parameters().text("volume");
        return devices.find(volume) instanceof Disk.InUse(String uses)
                ? List.of(new Finding(Severity.ERROR, volume + " is in use on this node", uses, END_THE_USE))
                : List.of();
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        return examine(
                ctx, observed -> examination(ctx, observed, CallBounds.of(ctx)).findings(ctx.timeLeft()));
    }

    /** The plan's obstacles do not count, because the owner detaches the volume before the restore. */
    @Override
    protected MoveTrial moveTrial(KitContext ctx, ObservedVolume observed) throws KitException {
        Duration limit =
                Collections.min(List.of(LONGEST_KEY_CHECK, ctx.timeLeft().dividedBy(3)));
        return MoveTrial.needing(examination(ctx, observed, CallBounds.of(ctx)).trialOfMove(limit));
    }

    private VolumeExamination examination(KitContext ctx, ObservedVolume observed, CallBounds bounds)
            throws KitException {
        VolumeSettings settings = VolumeSettings.of(ctx.parameters());
        return new VolumeExamination(
                settings,
                observed,
                new VolumeApi(node.ec2Trial(settings.node(), observed.region(), Optional.empty(), bounds)),
                node.keyAccess(settings.node(), observed.region(), bounds));
    }

    @Override
    protected void warmUp(WarmUpClients aws) throws KitException {
        VolumeWarmUp.run(aws);
        node.warmUp();
    }

    @Override
    protected ObservedVolume observe(KitContext ctx) throws KitException {
        return read(ctx, _ -> true);
    }

    /** Reads what a quickCheck needs, which is only one call while the volume is attached here. */
    @Override
    protected ObservedVolume glance(KitContext ctx) throws KitException {
        return read(ctx, observed -> observed.here().isEmpty());
    }

    private ObservedVolume read(KitContext ctx, Predicate<ObservedVolume> needsInstances) throws KitException {
        VolumeSettings settings = VolumeSettings.of(ctx.parameters());
        InstanceIdentity own = node.identity(settings.node());
        String region = node.region(settings.node());
        VolumeApi api = api(ctx, region);
        ObservedVolume.Volume volume = api.volume(settings.volume());
        ObservedVolume observed = new ObservedVolume(
                region, own, volume, Map.of(), devices.find(volume.id()), detachments.elapsed(volume));
        List<String> ids = Stream.concat(Stream.of(own.instance()), settings.instances().stream())
                .distinct()
                .toList();
        return needsInstances.test(observed) ? observed.with(api.instances(ids)) : observed;
    }

    @Override
    protected Reconciliation<VolumeChange> plan(Parameters wanted, ObservedVolume observed) throws KitException {
        return new VolumePlan(VolumeSettings.of(wanted), observed).restore();
    }

    @Override
    protected void apply(KitContext ctx, VolumeChange change) throws KitException {
        switch (change) {
            case VolumeChange.Attach it ->
                api(ctx, it.region()).attach(it.volume().id(), it.volume().key(), it.instance(), it.deviceName());
            case VolumeChange.Detach it -> detach(ctx, it);
            case VolumeChange.Transition it -> throw new IllegalArgumentException("a wait is not applied: " + it);
        }
    }

    private void detach(KitContext ctx, VolumeChange.Detach change) throws KitException {
        String instance = change.attachment().instance();
        api(ctx, change.region()).detach(change.volume(), instance, change.force());
        if (change.force() == Force.YES) {
            detachments.forced(change.volume());
            ctx.warn(change.volume() + " was detached from " + instance
                    + " by force, so what that instance had not written is lost. Next: check the data as after a power"
                    + " cut, and reboot " + instance + " if it still runs");
        }
    }

    private VolumeApi api(KitContext ctx, String region) throws KitException {
        return new VolumeApi(node.ec2(VolumeSettings.of(ctx.parameters()).node(), region, CallBounds.of(ctx)));
    }
}

package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.Instance.State;
import io.genericark.awssim.model.Instance.StopProtection;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.NetworkInterface.Attachment;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Launches, starts, stops and terminates instances. */
public final class InstanceOperations {
    /** The image that every region has. */
    public static final String IMAGE = "ami-0000000000000cafe";

    private static final Duration TERMINATED_IS_LISTED = Duration.ofHours(1);

    private final Region region;

    public InstanceOperations(Region region) {
        this.region = region;
    }

    /** What RunInstances asks for. */
    public record Launch(List<Device> devices, String imageId, String type, String roleName, Tags tags) {

        /** An interface of a new instance; the one with index 0 is the primary one. */
        public sealed interface Device {
            int index();

            /** An interface that is created with the instance. Without {@code privateIp} it gets the next free address of the subnet. */
            record Created(
                    int index, SubnetId subnet, @Nullable String privateIp, String text, OnTermination onTermination)
                    implements Device {}

            /** An interface that is already there; it outlives the instance. */
            record Existing(int index, EniId eni) implements Device {}
        }

        public Launch {
            devices = List.copyOf(devices);
        }

        public static Launch in(SubnetId subnet) {
            return new Launch(List.of(primary(subnet, null)), IMAGE, "t3.micro", "ark-node", Tags.NONE);
        }

        /** A new primary interface that is deleted with its instance. */
        public static Device primary(SubnetId subnet, @Nullable String privateIp) {
            return new Device.Created(0, subnet, privateIp, "", OnTermination.DELETE);
        }

        public Launch withDevices(List<Device> changed) {
            return new Launch(changed, imageId, type, roleName, tags);
        }

        public Launch withTags(Tags changed) {
            return new Launch(devices, imageId, type, roleName, changed);
        }
    }

    /** A running instance; the source/dest check of its new interfaces is on as in AWS. */
    public Instance run(Launch launch) {
        return run(launch, 1).getFirst();
    }

    /** Launches this many instances in one reservation. */
    public List<Instance> run(Launch launch, int count) {
        List<Instance> launched = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            launched.add(run(launch, launched));
        }
        return launched;
    }

    private Instance run(Launch launch, List<Instance> before) {
        List<NetworkInterface> interfaces =
                launch.devices().stream().map(this::interfaceFor).toList();
        Subnet subnet = region.subnets().get(interfaces.getFirst().subnet());
        InstanceId id = new InstanceId(region.newIds().next("i"));
        Instance instance = new Instance(
                id,
                before.isEmpty()
                        ? id.value().replaceFirst("i-", "r-")
                        : before.getFirst().reservation(),
                subnet.vpc(),
                subnet.id(),
                subnet.zone(),
                launch.imageId(),
                launch.type(),
                launch.roleName(),
                region.clock().instant(),
                State.RUNNING,
                Instant.EPOCH,
                StopProtection.OFF,
                Instance.Market.ON_DEMAND,
                launch.tags());
        region.instances().put(id, instance);
        for (int i = 0; i < interfaces.size(); i++) {
            Launch.Device device = launch.devices().get(i);
            region.networking()
                    .attach(
                            interfaces.get(i).id(),
                            id,
                            device.index(),
                            switch (device) {
                                case Launch.Device.Created created -> created.onTermination();
                                case Launch.Device.Existing existing -> OnTermination.KEEP;
                            });
        }
        return instance;
    }

    private NetworkInterface interfaceFor(Launch.Device device) {
        return switch (device) {
            case Launch.Device.Created it ->
                region.networking().create(it.subnet(), it.privateIp(), it.text(), Tags.NONE);
            case Launch.Device.Existing it -> region.interfaces().get(it.eni());
        };
    }

    public Instance stop(InstanceId id) {
        return change(region.usable(id), State.STOPPED);
    }

    /** Stops an instance that is stopping for this time. */
    public Instance stop(InstanceId id, Duration delay) {
        Instance instance = region.usable(id);
        if (instance.market() == Instance.Market.ONE_TIME_SPOT) {
            throw AwsError.badRequest(
                    "UnsupportedOperation",
                    "The Spot Instance '" + id + "' has a one-time request, and cannot be stopped.");
        }
        if (instance.protection() == StopProtection.ON) {
            throw AwsError.badRequest(
                    "OperationNotPermitted",
                    "The instance '" + id
                            + "' may not be stopped. Modify its 'disableApiStop' instance attribute and try again.");
        }
        if (delay.isZero() || !instance.isRunning()) {
            return instance.isRunning() ? stop(id) : instance;
        }
        Instance stopping = instance.stoppingUntil(region.clock().instant().plus(delay));
        region.instances().put(id, stopping);
        return stopping;
    }

    /** Instances whose time has come are stopped, terminated, or no longer listed. */
    public void settle() {
        for (Instance instance : region.instances().all()) {
            if (instance.state() == State.STOPPING && !region.clock().instant().isBefore(instance.stopped())) {
                change(instance, State.STOPPED);
            } else if (instance.state() == State.SHUTTING_DOWN
                    && !region.clock().instant().isBefore(instance.stopped())) {
                change(instance, State.TERMINATED);
                terminate(instance.id());
            }
            if (instance.isEnding()
                    && region.clock().instant().isAfter(instance.stopped().plus(TERMINATED_IS_LISTED))) {
                region.instances().remove(instance.id());
            }
        }
    }

    public Instance protect(InstanceId id, StopProtection protection) {
        Instance changed = region.usable(id).with(protection);
        region.instances().put(id, changed);
        return changed;
    }

    public Instance buy(InstanceId id, Instance.Market market) {
        Instance changed = region.usable(id).with(market);
        region.instances().put(id, changed);
        return changed;
    }

    /** Starts an instance. If the key of one of its volumes cannot be used, it stays as it is, and the call does not say so. */
    public Instance start(InstanceId id) {
        boolean isLocked = region.volumes().all().stream()
                .anyMatch(volume -> volume.attachmentTo(id).isPresent() && volume.isLocked());
        return isLocked ? region.usable(id) : change(region.usable(id), State.RUNNING);
    }

    /** Terminates an instance that is shutting down for this time. */
    public Instance terminate(InstanceId id, Duration delay) {
        Instance instance = region.instances().get(id);
        if (delay.isZero()) {
            return terminate(id);
        }
        return instance.isEnding()
                ? instance
                : change(instance.shuttingDownUntil(region.clock().instant().plus(delay)), State.SHUTTING_DOWN);
    }

    /** Terminates the instance; its interfaces and volumes are deleted or detached, as their attachments say. Idempotent. */
    public Instance terminate(InstanceId id) {
        for (NetworkInterface eni : region.interfacesOf(id)) {
            Attachment attachment = eni.attachment();
            if (attachment != null) {
                region.networking().instanceGone(eni, attachment.onTermination());
            }
        }
        region.storage().instanceGone(id);
        return change(region.instances().get(id).terminatedAt(region.clock().instant()), State.TERMINATED);
    }

    private Instance change(Instance instance, State state) {
        Instance changed = instance.withState(state);
        region.instances().put(changed.id(), changed);
        return changed;
    }
}

package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.AwsErrors;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.KeyAccess;
import io.genericark.ebsvolume.ObservedVolume.Phase;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.Instance;
import software.amazon.awssdk.services.ec2.model.InstanceBlockDeviceMapping;
import software.amazon.awssdk.services.ec2.model.Volume;
import software.amazon.awssdk.services.ec2.model.VolumeAttachment;
import software.amazon.awssdk.services.ec2.model.VolumeAttachmentState;

/**
 * The EC2 calls of this kit, for one action. Methods block, limited by the time of the action; a write is sent once. Reads use filters:
 * for an unknown id they give an empty result, while a parameter would give an error.
 */
record VolumeApi(Ec2Calls ec2) {

    static final String ATTACH = "ec2:AttachVolume";
    static final String DETACH = "ec2:DetachVolume";

    ObservedVolume.Volume volume(String id) throws KitException {
        String unread = id + " was not read";
        return ec2
                .read(
                        "ec2:DescribeVolumes",
                        unread,
                        client -> client.describeVolumes(request -> request.filters(Ec2Calls.filter("volume-id", id))
                                .overrideConfiguration(ec2.readLimit())))
                .volumes()
                .stream()
                .findFirst()
                .map(VolumeApi::seen)
                .orElseThrow(() -> new KitException(
                        Kind.DENIED,
                        unread,
                        "it does not exist in " + ec2.region(),
                        "correct the parameters volume and region"));
    }

    /** Describes these instances, by id. Those that EC2 does not know are left out. */
    Map<String, ObservedVolume.Instance> instances(Collection<String> ids) throws KitException {
        Filter filter = Filter.builder().name("instance-id").values(ids).build();
        return ec2
                .read(
                        "ec2:DescribeInstances",
                        "the nodes' instances were not read",
                        client -> client.describeInstances(
                                request -> request.filters(filter).overrideConfiguration(ec2.readLimit())))
                .reservations()
                .stream()
                .flatMap(reservation -> reservation.instances().stream())
                .collect(Collectors.toMap(Instance::instanceId, VolumeApi::seen));
    }

    /** Fails TRANSIENT if the name is taken: another resource may just have chosen the same one. */
    void attach(String volume, Optional<String> key, String instance, String deviceName) throws KitException {
        try {
            ec2.write(
                    ATTACH,
                    volume + " was not attached to " + instance,
                    client -> client.attachVolume(request -> request.volumeId(volume)
                            .instanceId(instance)
                            .device(deviceName)
                            .overrideConfiguration(ec2.writeLimit())));
        } catch (KitException e) {
            if (AwsErrors.hasCode(e, Set.of(AwsErrors.KEY_REFUSED)) && key.isPresent()) {
                throw new KitException(
                        e.kind(),
                        e.what(),
                        e.why(),
                        "allow " + KeyAccess.GRANT + " on " + key.get()
                                + " for this node's role, and check that the key is enabled",
                        e);
            }
            // EC2 has no code of its own for this: it is an InvalidParameterValue
            if (e.why().contains("Attachment point " + deviceName + " is already in use")) {
                throw new KitException(
                        Kind.TRANSIENT,
                        e.what(),
                        "the device name " + deviceName + " is in use",
                        "nothing if it passes; otherwise set the parameter device-name to a free one",
                        e);
            }
            throw e;
        }
    }

    void detach(String volume, String instance, Force force) throws KitException {
        ec2.write(
                DETACH,
                volume + " was not detached from " + instance,
                client -> client.detachVolume(request -> request.volumeId(volume)
                        .instanceId(instance)
                        .force(force == Force.YES)
                        .overrideConfiguration(ec2.writeLimit())));
    }

    private static ObservedVolume.Volume seen(Volume it) {
        return new ObservedVolume.Volume(
                it.volumeId(),
                it.availabilityZone(),
                it.stateAsString(),
                Boolean.TRUE.equals(it.multiAttachEnabled()),
                Optional.ofNullable(it.kmsKeyId()),
                it.attachments().stream()
                        .filter(attachment -> attachment.state() != VolumeAttachmentState.DETACHED)
                        .map(VolumeApi::seen)
                        .toList());
    }

    /** Converts an attachment. One to a resource of an AWS service, such as a Fargate task, names no instance and no device. */
    private static ObservedVolume.Attachment seen(VolumeAttachment it) {
        return new ObservedVolume.Attachment(
                Objects.requireNonNullElse(it.instanceId(), "an AWS service"),
                Objects.requireNonNullElse(it.device(), ""),
                Objects.requireNonNullElse(it.attachTime(), Instant.EPOCH),
                switch (it.state()) {
                    case ATTACHED -> Phase.ATTACHED;
                    case DETACHING, BUSY, DETACHED -> Phase.DETACHING;
                    case ATTACHING, UNKNOWN_TO_SDK_VERSION -> Phase.ATTACHING;
                },
                Boolean.TRUE.equals(it.deleteOnTermination()));
    }

    private static ObservedVolume.Instance seen(Instance it) {
        return new ObservedVolume.Instance(
                it.placement().availabilityZone(),
                it.state().nameAsString(),
                Objects.requireNonNullElse(it.rootDeviceName(), "none"),
                it.blockDeviceMappings().stream()
                        .map(InstanceBlockDeviceMapping::deviceName)
                        .toList());
    }
}

package io.genericark.awssim.world;

import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.world.operations.VolumeOperations.Detachment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A handle on one EBS volume. Thread-safe; each change is complete when its call returns. */
public record SimVolume(SimRegion region, VolumeId id) {

    public SimVolume attach(SimInstance instance, String device) {
        region.change(r -> r.storage().attach(id, instance.id(), device, Duration.ZERO));
        return this;
    }

    /** Encrypts the volume with a key of its own, or changes who may use that key. */
    public SimVolume encrypt(KmsKey.Access access) {
        region.change(r -> r.storage().encrypt(id, new KmsKey(keyArn(), access)));
        return this;
    }

    /** The key that {@link #encrypt} uses. */
    public String keyArn() {
        return "arn:aws:kms:" + region.name() + ":" + AwsWorld.ACCOUNT + ":key/of-" + id;
    }

    /** Detaches the volume by force. */
    public SimVolume detach(SimInstance instance) {
        region.change(r -> r.storage().detach(id, Optional.of(instance.id()), Detachment.FORCED, Duration.ZERO));
        return this;
    }

    /** Sets whether the operating system of an instance that has the volume lets a detachment finish. */
    public SimVolume guest(SimInstance instance, Volume.Guest guest) {
        region.change(r -> r.storage().change(id, instance.id(), it -> it.with(guest)));
        return this;
    }

    /** Sets DeleteOnTermination of its attachment to an instance. */
    public SimVolume onTermination(SimInstance instance, OnTermination onTermination) {
        region.change(r -> r.storage().change(id, instance.id(), it -> it.with(onTermination)));
        return this;
    }

    /** The volume's current attachments. */
    public List<Volume.Attachment> attachments() {
        return region.read(r -> {
            r.storage().settle();
            return r.volumes().get(id).attachments();
        });
    }
}

package io.genericark.awssim;

import static io.genericark.awssim.OneVpc.REGION;
import static io.genericark.awssim.RouteActionsTest.assertThatCode;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.Volume.Guest;
import io.genericark.awssim.model.Volume.MultiAttach;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimVolume;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.VolumeAttachment;

/** The states of EBS volumes, and EC2's errors for them. */
class VolumeActionsTest {
    private final OneVpc aws = new OneVpc();
    private final Ec2Client ec2 = aws.ec2();
    private final SimInstance neighbour = aws.subnetA.instance("neighbour");
    private final SimVolume volume = created();

    @AfterEach
    void stop() {
        ec2.close();
        aws.close();
    }

    @Test
    void aVolumeIsAttachedToOneInstanceOfItsZoneUnderAFreeName() {
        assertThatCode(() -> attach(volume, aws.nodeB, "/dev/sdf")).isEqualTo("InvalidVolume.ZoneMismatch");
        assertThatCode(() -> attach(volume, aws.nodeA, "/dev/nvme1n1")).isEqualTo("InvalidParameterValue");
        attach(volume, aws.nodeA, "/dev/sdf");
        assertThat(states(volume)).containsExactly("attached");
        assertThatCode(() -> attach(volume, neighbour, "/dev/sdf")).isEqualTo("VolumeInUse");
        assertThatCode(() -> attach(created(), aws.nodeA, "/dev/xvdf")).isEqualTo("InvalidParameterValue");
        assertThatCode(() -> detach(neighbour)).isEqualTo("InvalidAttachment.NotFound");
        detach(aws.nodeA);
        assertThatCode(() -> detach(aws.nodeA)).isEqualTo("IncorrectState");
        assertThatCode(() -> ec2.describeVolumes(r -> r.volumeIds("vol-1"))).isEqualTo("InvalidVolumeID.Malformed");
    }

    @Test
    void aVolumeInTransitionIsInUse() {
        aws.world.volumeDelay(Duration.ofHours(1));
        attach(volume, aws.nodeA, "/dev/sdf");
        assertThat(states(volume)).containsExactly("attaching");
        detach(aws.nodeA);
        assertThat(states(volume)).containsExactly("detaching");
        assertThatCode(() -> attach(volume, neighbour, "/dev/sdf")).isEqualTo("VolumeInUse");
    }

    @Test
    void aHeldVolumeIsBusyUntilItIsForcedOrItsInstanceIsStopped() {
        volume.attach(aws.nodeA, "/dev/sdf").guest(aws.nodeA, Guest.HOLDS);
        detach(aws.nodeA);
        assertThat(states(volume)).containsExactly("busy");
        ec2.detachVolume(r -> r.volumeId(volume.id().value()).force(true));
        assertThat(states(volume)).isEmpty();

        volume.attach(aws.nodeA, "/dev/sdf").guest(aws.nodeA, Guest.HOLDS);
        detach(aws.nodeA);
        aws.nodeA.stop();
        assertThat(states(volume)).isEmpty();
    }

    @Test
    void multiAttachLetsTwoInstancesHaveIt() {
        SimVolume shared = aws.vpc.region().volume(REGION + "a", MultiAttach.ON);
        attach(shared, aws.nodeA, "/dev/sdf");
        attach(shared, neighbour, "/dev/sdf");
        assertThat(states(shared)).containsExactly("attached", "attached");
        assertThatCode(() -> ec2.detachVolume(r -> r.volumeId(shared.id().value())))
                .isEqualTo("MissingParameter");
    }

    @Test
    void terminationDetachesOrDeletes() {
        volume.attach(aws.nodeA, "/dev/sdf");
        SimVolume doomed = created().attach(aws.nodeA, "/dev/sdg").onTermination(aws.nodeA, OnTermination.DELETE);
        aws.nodeA.terminate();
        assertThat(states(volume)).isEmpty();
        assertThatCode(() -> states(doomed)).isEqualTo("InvalidVolume.NotFound");
    }

    private SimVolume created() {
        String id =
                ec2.createVolume(r -> r.availabilityZone(REGION + "a").size(1)).volumeId();
        return new SimVolume(aws.vpc.region(), new VolumeId(id));
    }

    private void attach(SimVolume it, SimInstance instance, String device) {
        ec2.attachVolume(r ->
                r.volumeId(it.id().value()).instanceId(instance.id().value()).device(device));
    }

    private void detach(SimInstance instance) {
        ec2.detachVolume(
                r -> r.volumeId(volume.id().value()).instanceId(instance.id().value()));
    }

    private List<String> states(SimVolume it) {
        return ec2.describeVolumes(r -> r.volumeIds(it.id().value())).volumes().getFirst().attachments().stream()
                .map(VolumeAttachment::stateAsString)
                .toList();
    }
}

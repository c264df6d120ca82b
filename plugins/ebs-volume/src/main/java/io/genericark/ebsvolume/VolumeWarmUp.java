package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.util.List;
import java.util.Optional;

/** Runs every call of this kit once, on fake replies. */
final class VolumeWarmUp {

    private static final String VOLUME = "vol-1";
    private static final String INSTANCE = "i-1";
    private static final String VOLUMES = """
            <Response><requestId>1</requestId><volumeSet><item>
              <volumeId>vol-1</volumeId><availabilityZone>us-east-1a</availabilityZone><status>in-use</status>
              <attachmentSet><item>
                <instanceId>i-1</instanceId><device>/dev/sdf</device><status>attached</status>
                <attachTime>2026-01-01T00:00:00.000Z</attachTime>
              </item></attachmentSet>
            </item></volumeSet></Response>""";
    private static final String INSTANCES = """
            <Response><requestId>1</requestId><reservationSet><item><instancesSet><item>
              <instanceId>i-1</instanceId><instanceState><name>running</name></instanceState>
              <placement><availabilityZone>us-east-1a</availabilityZone></placement>
              <blockDeviceMapping><item><deviceName>/dev/sdf</deviceName></item></blockDeviceMapping>
            </item></instancesSet></item></reservationSet></Response>""";

    private VolumeWarmUp() {}

    static void run(WarmUpClients aws) throws KitException {
        VolumeApi api = new VolumeApi(aws.ec2("us-east-1"));
        aws.answered(VOLUMES, () -> api.volume(VOLUME));
        aws.answered(INSTANCES, () -> api.instances(List.of(INSTANCE)));
        aws.write(() -> {
            api.detach(VOLUME, INSTANCE, Force.NO);
            api.attach(VOLUME, Optional.empty(), INSTANCE, "/dev/sdf");
        });
    }
}

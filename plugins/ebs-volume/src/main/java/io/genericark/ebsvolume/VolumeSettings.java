package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of one resource, parsed.
 *
 * @param instances those from which the volume may be taken
 * @param forceAfter when a detachment from an instance that is not stopped is forced; never if empty
 * @param deviceName for AttachVolume; the first free one if empty
 */
record VolumeSettings(
        String volume,
        List<String> instances,
        Optional<Duration> forceAfter,
        Optional<String> deviceName,
        NodeSettings node) {

    static final List<ParameterSpec> SPECS = NodeSettings.specsWithoutEni(
            ParameterSpec.required("volume", ParameterType.TEXT, "the id of the EBS volume (vol-...)"),
            ParameterSpec.required(
                    "instances",
                    ParameterType.LIST,
                    "the EC2 instances of all nodes of the resource (i-...,i-...); the volume is taken from no other"),
            ParameterSpec.optional(
                            "force-after",
                            ParameterType.DURATION,
                            "force a detachment that takes this long, even if the instance is not stopped; it loses what"
                                    + " it has not written. Default: never")
                    .within(
                            Duration.ofSeconds(10).toMillis(),
                            Duration.ofHours(1).toMillis()),
            ParameterSpec.optional(
                    "device-name",
                    ParameterType.TEXT,
                    ParameterReader.AUTO,
                    "device name of the attachment in EC2, not in Linux: auto = the first free one from /dev/sdf"));

    static VolumeSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new VolumeSettings(
                id("volume", "vol-", given.text("volume")),
                instances(given.list("instances")),
                given.find("force-after").map(_ -> given.duration("force-after")),
                ParameterReader.unlessAuto(given, "device-name").map(VolumeSettings::deviceName),
                NodeSettings.withoutEni(given)));
    }

    private static List<String> instances(List<String> texts) {
        if (texts.isEmpty()) {
            throw new IllegalArgumentException("parameter instances is empty; list the instances of all nodes");
        }
        return texts.stream().map(it -> id("instances", "i-", it)).distinct().toList();
    }

    /** Validates an id strictly, because EC2's filters would take * and ? as wildcards. */
    private static String id(String parameter, String prefix, String text) {
        if (!text.matches(prefix + "[0-9a-f]{8}([0-9a-f]{9})?")) {
            throw new IllegalArgumentException("parameter " + parameter + ": \"" + text + "\" is not an id: " + prefix
                    + " and 8 or 17 hexadecimal digits");
        }
        return text;
    }

    private static String deviceName(String text) {
        if (!text.matches("/dev/(sd[b-z]|xvd[b-z]|xvd[a-d][a-z])")) {
            throw new IllegalArgumentException("parameter device-name: \"" + text
                    + "\" is not a name that EC2 accepts for a data volume, such as /dev/sdf or /dev/xvdba");
        }
        return text;
    }
}

package io.genericark.ec2fencing;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import java.util.List;

/**
 * The parameters of the kit, parsed.
 *
 * @param instance the id of the instance to be shut down
 * @param shutdown whether its operating system may shut down first
 * @param startsAgain whether the instance is started when it has been confirmed off
 */
record Ec2FencingSettings(String instance, Shutdown shutdown, boolean startsAgain, NodeSettings node) {

    /** How the instance is stopped. */
    enum Shutdown {
        /** Stops the instance at once, as if its power was cut. */
        HARD,
        /** EC2 waits some minutes for the operating system to shut down, then stops the instance anyway. */
        GRACEFUL
    }

    static final List<ParameterSpec> SPECS = List.of(
            ParameterSpec.required(
                    "instance-id",
                    ParameterType.TEXT,
                    "the EC2 instance of the node that is shut down; set it for each node: NODE/instance-id=i-..."),
            ParameterSpec.optional(
                    "skip-os-shutdown",
                    ParameterType.FLAG,
                    "true",
                    "true: stop it at once, like a power cut; false: its operating system may shut down first, which can"
                            + " take minutes"),
            ParameterSpec.optional(
                    "start-again",
                    ParameterType.FLAG,
                    "false",
                    "true: start the instance again as soon as it is off, so that its node returns; false: it stays stopped"),
            ParameterSpec.optional(
                    "region",
                    ParameterType.TEXT,
                    ParameterReader.AUTO,
                    "AWS region of the instance: auto = this one's"),
            NodeSettings.ENDPOINT,
            NodeSettings.IMDS);

    static Ec2FencingSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new Ec2FencingSettings(
                instance(given.text("instance-id")),
                given.flag("skip-os-shutdown") ? Shutdown.HARD : Shutdown.GRACEFUL,
                given.flag("start-again"),
                NodeSettings.withoutEni(given)));
    }

    private static String instance(String text) {
        if (!text.matches("i-[0-9a-f]+")) {
            throw new IllegalArgumentException(
                    "parameter instance-id: \"" + text + "\" is not the id of an instance (i-...)");
        }
        return text;
    }
}

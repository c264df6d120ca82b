package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import io.genericark.aws.network.IpAddress;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of one resource, parsed.
 *
 * @param privateIp the address of the interface to associate; its primary one if empty
 */
record EipSettings(EipName eip, Optional<IpAddress> privateIp, NodeSettings node) {

    static final List<ParameterSpec> SPECS = NodeSettings.specsWith(
            ParameterSpec.required(
                    "eip",
                    ParameterType.TEXT,
                    "the Elastic IP: its address, its allocation id (eipalloc-), or tag:KEY=VALUE"),
            ParameterSpec.optional(
                    "private-ip",
                    ParameterType.TEXT,
                    ParameterReader.AUTO,
                    "private address of the interface to associate: auto = its primary one"));

    static EipSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new EipSettings(
                EipName.parse(given.text("eip")),
                ParameterReader.unlessAuto(given, "private-ip").map(IpAddress::parse),
                NodeSettings.of(given)));
    }
}

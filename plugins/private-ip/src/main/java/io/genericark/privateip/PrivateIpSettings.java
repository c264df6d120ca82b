package io.genericark.privateip;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import io.genericark.aws.network.IpAddress;
import java.util.List;

/** The parameters of one resource, parsed. */
record PrivateIpSettings(IpAddress ip, NodeSettings node) {

    static final List<ParameterSpec> SPECS = NodeSettings.specsWith(ParameterSpec.required(
            "ip", ParameterType.TEXT, "the IPv4 address that moves, without a prefix length; from the nodes' subnet"));

    static PrivateIpSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new PrivateIpSettings(address(given.text("ip")), NodeSettings.of(given)));
    }

    private static IpAddress address(String text) {
        if (text.contains("/")) {
            throw new IllegalArgumentException("parameter ip: \"" + text + "\" has a prefix length; leave it out");
        }
        IpAddress address = IpAddress.parse(text);
        if (address.isIpv6()) {
            throw new IllegalArgumentException("parameter ip: " + text
                    + " is an IPv6 address, which this kit does not move; use the kit ec2-routetable");
        }
        return address;
    }
}

package io.genericark.privateip;

import static io.genericark.aws.standin.SampleNodes.REGION;

import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.operations.PrivateIps.Reassignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Two nodes in 10.0.1.0/24. */
record OneSubnet(SimUnderTest aws, SimSubnet subnet, SimInstance a, SimInstance b) {

    static final String IP = "10.0.1.77";

    static OneSubnet in(SimUnderTest aws) {
        SimSubnet subnet = aws.sim().world().region(REGION).vpc("10.0.0.0/16").subnet("10.0.1.0/24", REGION + "a", "a");
        return new OneSubnet(aws, subnet, subnet.instance("a", "10.0.1.10"), subnet.instance("b", "10.0.1.11"));
    }

    /** The parameters of the resource on a node, with changes of the form NAME=VALUE. */
    Map<String, String> parameters(SimInstance node, String... changed) {
        Map<String, String> given =
                new HashMap<>(Map.of("ip", IP, "endpoint", aws.endpoint().toString(), "imds", imds(node)));
        for (String parameter : changed) {
            String[] parts = parameter.split("=", 2);
            given.put(parts[0], parts[1]);
        }
        return given;
    }

    String imds(SimInstance node) {
        return aws.sim().imds(node.id()).endpoint().toString();
    }

    void assignTo(SimInstance node) {
        var eni = node.eniId();
        aws.sim().world().change(REGION, region -> {
            region.privateIps().assign(eni, List.of(IP), Reassignment.ALLOWED);
            return eni;
        });
    }

    /** The primary address of the interface that has the address; {@code -} for none. */
    String holder() {
        return aws.sim().world().read(REGION, region -> region.interfaces().all()).stream()
                .filter(eni -> eni.privateIps().contains(IP))
                .map(NetworkInterface::primaryIp)
                .findFirst()
                .orElse("-");
    }
}

package io.genericark.testbed;

import io.genericark.awssim.AwsSim;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.core.NodeId;
import java.time.Duration;
import java.util.Map;

/** An object in the simulated S3. Each node has a key of its own, by which its requests are known. */
final class SharedBucket implements SharedPlace {
    static final String LOCATION = "s3://third-vote/ark/test";
    private static final String REGION = "eu-west-1";

    private final AwsSim sim = AwsSim.start(new AwsWorld());

    SharedBucket() {
        sim.world().buckets().create("third-vote", REGION);
    }

    @Override
    public String address(NodeId node) {
        return LOCATION + "?region=" + REGION + "&endpoint=" + sim.endpoint();
    }

    /** The AWS variables of a node, whose endpoints all lead to the simulator. */
    @Override
    public Map<String, String> awsVariables(NodeId node) {
        return Map.of(
                "AWS_ENDPOINT_URL",
                sim.endpoint().toString(),
                "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                sim.endpoint().toString(),
                "AWS_EC2_METADATA_DISABLED",
                "true",
                "AWS_REGION",
                REGION,
                "AWS_ACCESS_KEY_ID",
                key(node),
                "AWS_SECRET_ACCESS_KEY",
                "simulated");
    }

    private static String key(NodeId node) {
        return "AKIA" + node.value().toUpperCase(java.util.Locale.ROOT).replace("-", "");
    }

    @Override
    public void cutOff(NodeId node) {
        sim.faults().add(Fault.on(REGION, Fault.ANY).by(key(node)).refused());
    }

    /** All nodes are denied access. */
    void deny() {
        sim.faults().add(Fault.on(REGION, Fault.ANY).denied());
    }

    void slowDown(Duration latency) {
        sim.faults().add(Fault.on(REGION, Fault.ANY).latency(latency));
    }

    @Override
    public void repair() {
        sim.faults().clear();
    }

    @Override
    public void close() {
        sim.close();
    }
}

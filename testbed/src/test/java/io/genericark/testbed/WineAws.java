package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.awssim.AwsSimMain;
import io.genericark.core.NodeId;
import io.genericark.process.ClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code aws-sim} in the network of a {@link Wine}, which has only loopback. It ends with that machine. */
final class WineAws {
    static final String REGION = "ap-northeast-1";

    private static final String PORT = "18566";
    private static final String ENDPOINT = "http://127.0.0.1:" + PORT;

    /** The AWS variables, whose endpoints all lead to the simulator. */
    static final Map<String, String> VARIABLES = Map.of(
            "AWS_ENDPOINT_URL", ENDPOINT,
            "AWS_EC2_METADATA_SERVICE_ENDPOINT", ENDPOINT,
            "AWS_REGION", REGION,
            "AWS_ACCESS_KEY_ID", "simulated",
            "AWS_SECRET_ACCESS_KEY", "simulated");

    private final Wine wine;
    private final JsonNode regions;

    WineAws(Wine wine, String topology, Path output) throws IOException {
        this.wine = wine;
        var java = Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "java")
                .toString();
        var _ = wine.startOnLinux(
                List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        ClassPath.forChildren(),
                        AwsSimMain.class.getName(),
                        "--topology",
                        topology,
                        "--port",
                        PORT),
                output);
        var ready = TestCluster.awaitLine(new TextFile(output), "aws-sim.ready/1", "}}}}}}");
        regions = JsonMapper.shared().readTree(ready).required("regions");
    }

    /** A fact about the instance of a node, such as {@code ip} or {@code imds}. */
    String of(NodeId node, String fact) {
        return regions.findPath(node.value()).required(fact).asString();
    }

    /** The id of the instance that gets a packet from the subnet of an instance; otherwise what happened to the packet. */
    String receiver(NodeId from, String address) throws IOException, InterruptedException {
        var answer = call(
                REGION + ":ec2", "/_sim/packet?region=" + REGION + "&subnet=" + of(from, "subnet") + "&to=" + address);
        var packet = JsonMapper.shared().readTree(answer);
        return packet.required("result").asString().equals("delivered")
                ? packet.required("instance").asString()
                : answer;
    }

    /** Returns its id. */
    String createZone(String name) throws IOException, InterruptedException {
        var request = """
                <CreateHostedZoneRequest xmlns="https://route53.amazonaws.com/doc/2013-04-01/">
                  <Name>%s</Name><CallerReference>test</CallerReference>
                </CreateHostedZoneRequest>""".formatted(name);
        return find(call("us-east-1:route53", "/2013-04-01/hostedzone", "--data", request), "/hostedzone/(\\w+)<");
    }

    /** The record sets of a zone, as XML. */
    String records(String zone) throws IOException, InterruptedException {
        return call("us-east-1:route53", "/2013-04-01/hostedzone/" + zone + "/rrset");
    }

    /** Returns the allocation id. */
    String allocateAddress() throws IOException, InterruptedException {
        return find(ec2("AllocateAddress"), "(eipalloc-\\w+)");
    }

    /** The Elastic IPs, as XML. */
    String addresses() throws IOException, InterruptedException {
        return ec2("DescribeAddresses");
    }

    void createBucket(String name) throws IOException, InterruptedException {
        var request = "<CreateBucketConfiguration><LocationConstraint>" + REGION
                + "</LocationConstraint></CreateBucketConfiguration>";
        var _ = call(REGION + ":s3", "/" + name, "--request", "PUT", "--data", request);
    }

    private String ec2(String action) throws IOException, InterruptedException {
        return call(REGION + ":ec2", "/", "--data", "Version=2016-11-15&Action=" + action);
    }

    private String call(String scope, String path, String... options) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(
                "curl", "--silent", "--fail-with-body", "--aws-sigv4", "aws:amz:" + scope, "--user", "test:simulated"));
        command.addAll(List.of(options));
        command.add(ENDPOINT + path);
        var result = wine.runOnLinux(command);
        assertThat(result.exitCode()).as(result.text()).isZero();
        return result.text();
    }

    private static String find(String text, String pattern) {
        var found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
        return String.valueOf(found.group(1));
    }
}

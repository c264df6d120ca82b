package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.awssim.AwsSim;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVpc;
import io.genericark.awssim.world.elb.HealthCheck;
import io.genericark.awssim.world.elb.TargetGroup.TargetType;
import io.genericark.demo.cluster.FreePorts;
import io.genericark.demo.cluster.Installation;
import io.genericark.keys.NewKeyFile;
import io.genericark.process.Platform;
import io.genericark.shell.ArkMain;
import io.genericark.shell.setup.Interview;
import io.genericark.testing.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** {@code ark doctor --aws FILE} against aws-sim, without a node. */
@Tag("long")
class AwsDoctorIT {
    private static final String REGION = "ap-northeast-1";
    private static final String FAR = "ap-northeast-3";
    private static final String STORE = "s3://votes/ark?region=" + REGION;
    private static final String VIP = "resource create vip --kit ec2-routetable vip=10.99.0.10\n";

    private final AwsWorld world = new AwsWorld();
    private final SimVpc vpc = world.region(REGION).vpc("10.1.0.0/16");
    private final SimSubnet subnet = vpc.subnet("10.1.1.0/24", REGION + "a");
    private final SimInstance own = subnet.instance("node-a");
    private final SimInstance peer = subnet.instance("node-b");
    private final AwsSim sim = AwsSim.start(world);

    @TempDir
    private Path directory;

    private record Output(int code, String text) {}

    @BeforeEach
    void route() {
        vpc.mainRouteTable().route("10.99.0.10/32", peer).route("0.0.0.0/0", vpc.internetGateway());
        world.buckets().create("votes", REGION);
    }

    @AfterEach
    void stop() {
        sim.close();
    }

    @Test
    void checksEveryKitAndTheStoreByReadsAndDryRunsAlone() throws Exception {
        var volume = world.region(REGION)
                .volume(subnet.zone(), Volume.MultiAttach.OFF)
                .attach(peer, "/dev/sdf");
        world.change(REGION, in -> in.addresses().allocate(Tags.named("web")));
        world.changeDns(dns -> dns.create("example.com", "test", Optional.empty()));
        var probe = new HealthCheck(
                HealthCheck.Protocol.HTTP,
                HealthCheck.TRAFFIC_PORT,
                "/",
                Duration.ofSeconds(5),
                Duration.ofSeconds(4),
                2,
                2,
                "200");
        var group = world.change(
                REGION, in -> in.balancing().createGroup("web", "TCP", 80, vpc.id(), TargetType.INSTANCE, probe));
        var definition = VIP
                + """
                kit push mine --to node-a,node-b
                cluster set fencing ec2-fencing node-a/instance-id=%1$s node-b/instance-id=%2$s
                resource create far --kit cross-region-tgw vip=10.99.0.10 nodes=node-a=%6$s,node-b=%7$s
                resource create disk --kit ebs-volume volume=%3$s instances=%1$s,%2$s
                resource create eip --kit elastic-ip eip=tag:Name=web
                resource create second --kit private-ip --param node-a/ip=10.1.1.77
                resource create name --kit route53 name=web.example.com zone=example.com
                resource create probe --kit nlb-health port=%4$s target-group=%5$s
                resource create other --kit private-ip ip=10.1.1.78 --extend node-b:1
                resource create web --kit mine config=/etc/a=b
                resource depend web vip
                node drain --force node-b
                resource start web
                """.formatted(
                                own.id(),
                                peer.id(),
                                volume.id(),
                                new FreePorts().next(),
                                group.arn(),
                                own.eniId(),
                                peer.eniId());

        var output = doctor(definition, "--node", "node-a", "--store", STORE, "--timing", "wan", "-o", "json");

        assertThat(output.code()).as(output.text()).isEqualTo(3);
        var json = JsonMapper.shared().readTree(output.text());
        assertThat(json.path("calls")
                        .valueStream()
                        .map(row -> row.path("kit").asString() + " "
                                + row.path("action").asString()))
                .contains(
                        "ec2-routetable ReplaceRoute (dry run)",
                        "cross-region-tgw ReplaceRoute (dry run)",
                        "ebs-volume DetachVolume (dry run)",
                        "elastic-ip AssociateAddress (dry run)",
                        "ec2-fencing StopInstances (dry run)",
                        "private-ip AssignPrivateIpAddresses (dry run)",
                        "route53 ChangeResourceRecordSets (dry run)",
                        "route53 ListResourceRecordSets",
                        "nlb-health DescribeTargetHealth",
                        "store GetObject");
        assertThat(json.path("calls").toString()).as("unknown values").doesNotContain(" = ");
        assertThat(json.path("skipped").toString()).isEqualTo("[\"other (private-ip)\",\"web (mine)\"]");
        assertThat(sim.log().calls())
                .filteredOn(call -> !call.action().matches("(Describe|Get|List|Search|Simulate).*"))
                .filteredOn(call -> !call.action().matches("AssignPrivateIpAddresses|ChangeResourceRecordSets"))
                .isNotEmpty()
                .allSatisfy(call -> assertThat(call.parameters()).containsEntry("DryRun", "true"));
    }

    @Test
    void reportsPagesSlowCallsAndUnexpectedAnswersWithoutNames() throws Exception {
        for (var i = 0; i < 110; i++) {
            vpc.routeTable();
        }
        sim.faults().add(Fault.on(REGION, "DescribeRouteTables").throttle().times(1));
        sim.faults().add(Fault.on(REGION, "ReplaceRoute").error("New " + AwsWorld.ACCOUNT, 400));
        sim.faults().add(Fault.on(REGION, "ModifyNetworkInterfaceAttribute").error("None", 200));
        sim.faults().add(Fault.on(REGION, "GetObject").latency(Duration.ofMillis(300)));

        var output = doctor(VIP, "--store", STORE);

        assertThat(output.code()).as(output.text()).isEqualTo(1);
        assertThat(output.text().substring(output.text().indexOf("The rest names no account")))
                .containsPattern("DescribeRouteTables +ap-northeast-1 +\\d+ +2 ")
                .containsPattern("ReplaceRoute \\(dry run\\) .* 7000 ms")
                .contains(
                        "repeated after HTTP 503",
                        "HTTP 400 New *",
                        "answered as a real call",
                        "over half of its limit: store GetObject")
                .doesNotContain(AwsWorld.ACCOUNT, "rtb-", "eni-", "10.99.", "votes");
    }

    @Test
    void showsTheLimitsOfTheConfiguredNodeAndWarnsOfItsRegions() throws Exception {
        var farVpc = world.region(FAR).vpc("10.3.0.0/16");
        var far = farVpc.subnet("10.3.1.0/24", FAR + "a").instance("node-c");
        var volume = world.region(REGION)
                .volume(subnet.zone(), Volume.MultiAttach.OFF)
                .encrypt(KmsKey.Access.NONE);
        NewKeyFile.create(directory.resolve("cluster.key"));
        Files.writeString(directory.resolve("ark.conf"), """
                ark.cluster.name = test
                ark.cluster.key-file = cluster.key
                ark.node.name = node-a
                ark.nodes = [
                  { name = node-a, address = "127.0.0.1:7400", paths = ["127.0.0.1:7401"] }
                  { name = node-c, address = "127.0.0.2:7400", paths = ["127.0.0.2:7401"] }
                ]
                ark.store = "%s"
                ark.timing.profile = store
                ark.quorum-loss-action = osu
                """.formatted(STORE));
        var definition = """
                resource create far --kit cross-region-tgw vip=10.99.0.10 regions=%s nodes=node-a=%s,node-c=%s
                resource create disk --kit ebs-volume volume=%s instances=%s
                """.formatted(FAR, own.eniId(), far.eniId(), volume.id(), own.id());

        assertThat(doctor(definition, "--store", STORE, "--config", "ark.conf").text())
                .contains("far (cross-region-tgw) on node-a", "Next: ark init --timing ec2")
                .contains("the loss of region " + REGION + ": it has 2 of the 3 votes")
                .contains("lacks kms:CreateGrant on " + volume.keyArn())
                .containsPattern("GetObject .* 375 ms")
                .containsPattern("all reads +" + FAR + " .* 3000 ms")
                .doesNotContainPattern("all reads +" + REGION);
    }

    @Test
    void aMisspeltKitIsUnknown() throws Exception {
        var output = doctor(VIP + """
                resource create typo --kit ec2-routetabel
                resource create unit --kit systemd:nginx
                resource create web --kit http-echo
                """, "--timing", "wan");

        assertThat(output.code()).as(output.text()).isEqualTo(3);
        assertThat(output.text())
                .contains(
                        "vip (ec2-routetable) on " + Interview.shortName(Platform.CURRENT.hostName()),
                        "kit ec2-routetabel",
                        ": unit (systemd:nginx), web (http-echo)");
    }

    @Test
    void aRefusalOfTheStoreHasItsStatusAndCode() throws Exception {
        sim.faults().add(Fault.on(REGION, "GetObject").error("AccessDenied", 403));

        assertThat(doctor(VIP, "--store", STORE).text())
                .contains("store GetObject " + REGION + ": HTTP 403 AccessDenied");
    }

    @Test
    void aFileThatCannotBeUsedCausesNoCall() throws Exception {
        assertThat(doctor(VIP + "resource extend vip node-b:5\nnode set node-c site=x")
                        .text())
                .contains("names the nodes node-b node-c.");
        assertThat(doctor(VIP + "resource set vip tabels=all").text())
                .contains("cluster.ark:2: kit ec2-routetable has no parameter");
        assertThat(sim.log().calls()).isEmpty();
    }

    private Output doctor(String definition, String... options) throws IOException, InterruptedException {
        Files.writeString(directory.resolve("cluster.ark"), definition);
        var root = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));
        var dist = TestNode.distribution().orElseThrow();
        var words = Stream.concat(Stream.of("doctor", "--aws", "cluster.ark"), Stream.of(options))
                .toList();
        var builder = new ProcessBuilder(
                        new Installation(root, dist).command(List.of(), ArkMain.class.getName(), words))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("output").toFile());
        ChildEnvironment.clean(builder)
                .putAll(Map.of(
                        "ARK_SOCKET", directory.resolve("no-node").toString(),
                        "AWS_ENDPOINT_URL", sim.endpoint().toString(),
                        "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                                sim.imds(own.id()).endpoint().toString()));
        return new Output(builder.start().waitFor(), Files.readString(directory.resolve("output")));
    }
}

package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Verdict;
import io.genericark.aws.vip.walk.Verdict.Kind;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.NetworkAcl.Action;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.Client;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimSecurityGroup;
import io.genericark.awssim.world.SimSubnet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.ec2.model.AddPrefixListEntry;

/** Walks from on premises, through security groups and through network ACLs, on what the kit reads from aws-sim. */
@Tag("long")
final class AccessTest extends KitOnSampleNet {
    private static final String OUTSIDE = "192.168.0.0/16";
    private static final String ANY = "0.0.0.0/0";
    private static final Traffic WEB = Traffic.tcp(80);

    private SampleNet net;
    private SimSecurityGroup group;

    @BeforeEach
    void build() {
        net = mesh().leadingToA(VIP);
        group = net.a.vpc().securityGroup("nodes").protect(net.a.node());
    }

    private ReachabilityCheck walk(String... parameters) throws KitException {
        Run run = on(net.a, parameters);
        Snapshot seen = Snapshot.read(run.kit().snapshot(run.ctx()));
        return ReachabilityCheck.of(
                seen.topology(),
                seen.access(),
                new EniId(net.a.eni()),
                seen.vips().getFirst(),
                seen.clients());
    }

    /** The verdicts of the paths to the VIP and back, for clients in one place. */
    private List<Verdict> verdicts(String clients, String... more) throws KitException {
        String[] parameters =
                Stream.concat(Stream.of("clients=" + clients), Stream.of(more)).toArray(String[]::new);
        return walk(parameters).ways().stream().map(PacketPath::verdict).toList();
    }

    private static NetworkAcl.Entry entry(
            Direction direction, int number, Action action, Traffic traffic, String block) {
        return new NetworkAcl.Entry(direction, number, action, traffic, Cidr.of(block));
    }

    @Test
    @DisplayName("a missing allowed prefix, rule of a security group and return route are named, each with its command")
    void namesWhatIsMissing() throws KitException {
        ExternalAttachment attachment = net.a.gateway().directConnect(List.of("10.10.0.0/16"), OUTSIDE);
        String association = ((ExternalAttachment.Link.DirectConnect) attachment.link()).association();

        List<Verdict> verdicts = verdicts(OUTSIDE, "ports=80");

        assertThat(verdicts).extracting(Verdict::kind).containsExactly(Kind.BLOCKED, Kind.BLACKHOLE);
        assertThat(verdicts.getFirst().reason())
                .contains(
                        "no rule of the security group " + group.id() + " of " + net.a.eni()
                                + " of node-a allows tcp/80 from " + OUTSIDE,
                        "no allowed prefix of the Direct Connect gateway " + attachment.resource() + " contains "
                                + VIP);
        String region = " --region " + net.a.region().name();
        assertThat(verdicts)
                .flatMap(Verdict::next)
                .containsExactly(
                        "aws ec2 authorize-security-group-ingress" + region + " --group-id " + group.id()
                                + " --protocol tcp --port 80 --cidr " + OUTSIDE,
                        "aws directconnect update-direct-connect-gateway-association" + region + " --association-id "
                                + association + " --add-allowed-prefixes-to-direct-connect-gateway cidr=" + VIP,
                        "aws ec2 create-route" + region + " --route-table-id "
                                + net.a.table().id() + " --destination-cidr-block " + OUTSIDE + " --transit-gateway-id "
                                + net.a.gateway().id());
    }

    @Test
    @DisplayName("walks start at Direct Connect, VPN and Connect attachments, and say what must hold on the other side")
    void startsOutside() throws KitException {
        var gateway = net.a.gateway();
        gateway.directConnect(List.of("10.99.0.0/24"), "10.200.0.0/16");
        gateway.vpn("10.201.0.0/16");
        gateway.connect(net.a.attachment(), "10.202.0.0/16");

        ReachabilityCheck walk = walk();

        assertThat(walk.isGood()).isTrue();
        assertThat(walk.ways())
                .flatMap(path -> path.verdict().conditions())
                .containsExactlyInAnyOrder(
                        "the other side accepts the BGP route to 10.99.0.0/24, and its firewalls let it pass",
                        "the other side routes 10.99.0.10/32 into the VPN, by BGP or by a static route, and its firewalls let it pass",
                        "the other side accepts the BGP route to 10.99.0.10/32, and its firewalls let it pass");
    }

    @Test
    @DisplayName("the way back from another region needs a route to the peering; from the same one, the propagation")
    void returnRoutesOfGateways() throws KitException {
        var far = net.b.gateway().vpn("10.200.0.0/16");
        var near = net.a.gateway().directConnect(List.of(VIP), "10.201.0.0/16");
        var table = net.a.transitTable().id();
        aws.sim().world().change(net.a.region().name(), r -> r.transitRouting().stopPropagation(table, near.id()));

        assertThat(verdicts("10.200.0.0/16").getLast().next())
                .singleElement()
                .asString()
                .contains(
                        "create-transit-gateway-route",
                        table.value(),
                        "10.200.0.0/16",
                        net.peering("ab").value())
                .doesNotContain(far.id().value());
        assertThat(verdicts("10.201.0.0/16").getLast().next())
                .singleElement()
                .asString()
                .contains(
                        "enable-transit-gateway-route-table-propagation",
                        table.value(),
                        near.id().value());
    }

    @Test
    @DisplayName(
            "behind a default route the clients are unknown until they are named, and those in a VPC are not taken for them")
    void defaultRoute() throws KitException {
        net.a.gateway().vpn(ANY);
        assertThat(walk().ways())
                .filteredOn(path -> path.verdict().kind() != Kind.ARRIVES)
                .singleElement()
                .satisfies(path -> assertThat(path.verdict().reason()).contains("has a default route only"));

        assertThat(walk("clients=10.200.0.0/16,10.11.1.0/25").ways())
                .filteredOn(path -> path.direction() == PacketPath.Direction.BACK)
                .extracting(path -> path.source().getClass().getSimpleName() + " "
                        + path.source().blocks() + " " + path.verdict().kind())
                .containsExactly("InVpc [10.11.1.0/25] ARRIVES", "OnPremises [10.200.0.0/16] ARRIVES");
    }

    @Test
    @DisplayName("clients that are nowhere make a walk and a deep check fail")
    void nowhere() throws KitException {
        assertThat(walk("clients=" + OUTSIDE).isGood()).isFalse();
        Run run = on(net.a, "clients=" + OUTSIDE);
        assertThat(run.kit().deepCheck(run.ctx()).toString()).contains(OUTSIDE, "correct the parameter clients");
    }

    @Test
    @DisplayName("rules add up, over addresses and ports, also from prefix lists; a part that none allows is named")
    void rulesAddUp() throws KitException {
        String list = SampleNet.ec2(net.a, operator, aws.endpoint())
                .createManagedPrefixList(r -> r.prefixListName("clients")
                        .addressFamily("IPv4")
                        .maxEntries(1)
                        .entries(AddPrefixListEntry.builder()
                                .cidr("10.11.1.128/25")
                                .build()))
                .prefixList()
                .prefixListId();
        group.allow(new Traffic(Traffic.TCP, 80, 81), "10.11.1.0/25").allow(WEB, new PrefixListId(list));

        assertThat(verdicts("10.11.0.0/16", "ports=80").getFirst().kind()).isEqualTo(Kind.ARRIVES);
        assertThat(verdicts("10.11.0.0/16", "ports=80-81").getFirst().reason())
                .endsWith("allows tcp/81 from 10.11.1.128/25, a part of tcp/80-81 from 10.11.1.0/24");
        assertThat(verdicts("10.11.0.0/16", "ports=udp/80").getFirst().kind()).isEqualTo(Kind.BLOCKED);
    }

    @Test
    @DisplayName("a rule that names a group is a condition in its own VPC, and nothing in another region")
    void groupReferences() throws KitException {
        var clients = net.a.vpc().securityGroup("clients").id();
        group.allow(WEB, clients);

        assertThat(verdicts("10.10.0.0/16", "ports=80").getFirst().conditions())
                .containsExactly("the clients are members of " + clients);
        assertThat(verdicts("10.11.0.0/16", "ports=80").getFirst().kind()).isEqualTo(Kind.BLOCKED);
    }

    @Test
    @DisplayName("an ACL that denies gets an entry before that one; one that forgets replies gets the ephemeral ports")
    void networkAcls() throws KitException {
        group.allow(WEB, ANY);
        SimSubnet clients = net.a.vpc().subnet("10.10.2.0/24", net.a.subnet().zone());
        var acl = net.a
                .subnet()
                .networkAcl(
                        entry(Direction.INGRESS, 49, Action.ALLOW, Traffic.tcp(22), ANY),
                        entry(Direction.INGRESS, 50, Action.DENY, Traffic.ALL, "10.10.2.0/28"),
                        entry(Direction.INGRESS, 100, Action.ALLOW, WEB, ANY),
                        entry(Direction.EGRESS, 100, Action.ALLOW, WEB, ANY));

        List<Verdict> verdicts = verdicts("10.10.2.0/24", "ports=80");

        assertThat(verdicts.getFirst().reason())
                .startsWith("rule 50 of the network ACL " + acl)
                .doesNotContain(clients.id().value());
        String start =
                "aws ec2 create-network-acl-entry --region " + net.a.region().name() + " --network-acl-id " + acl;
        assertThat(verdicts)
                .flatMap(Verdict::next)
                .containsExactly(
                        start
                                + " --ingress --rule-number 48 --protocol tcp --port-range From=80,To=80 --cidr-block 10.10.2.0/28 --rule-action allow",
                        start
                                + " --egress --rule-number 110 --protocol tcp --port-range From=1024,To=65535 --cidr-block 10.10.2.0/24 --rule-action allow");
    }

    @Test
    @DisplayName("a role that may not read the rules still moves the VIP; the walk is unknown and says why")
    void denied() throws KitException {
        net.a.gateway().directConnect(List.of(VIP), "10.200.0.0/16");
        Stream.of("DescribeSecurityGroups", "DescribeNetworkAcls", "DescribeDirectConnectGatewayAssociations")
                .forEach(action ->
                        aws.sim().faults().add(Fault.on(Fault.ANY, action).denied()));

        Verdict verdict = verdicts("10.200.0.0/16", "ports=80").getFirst();
        assertThat(verdict.kind()).isEqualTo(Kind.UNKNOWN);
        assertThat(verdict.reason())
                .contains("ec2:DescribeSecurityGroups", "directconnect:DescribeDirectConnectGatewayAssociations");

        Run run = on(net.b, "ports=80");
        run.restore();
        assertThat(run.ctx().warnings()).isEmpty();
        assertThat(run.kit().deepCheck(run.ctx()).toString()).contains("were not checked");
        Run asBefore = on(net.b);
        assertThat(asBefore.kit().deepCheck(asBefore.ctx())).isEqualTo(Health.healthy());
    }

    @Test
    @DisplayName("the preflight of a standby node finds that its security group would keep clients out")
    void preflight() throws KitException {
        group.allow(WEB, ANY);
        Run standby = on(net.b, "ports=80", "clients=10.12.0.0/16");

        assertThat(standby.kit().preflight(standby.ctx()))
                .filteredOn(finding -> finding.severity() == Preflight.Severity.WARNING)
                .singleElement()
                .satisfies(finding -> assertThat(finding.next())
                        .contains("authorize-security-group-ingress --region us-west-2", "10.12.1.0/24"));
        Run owner = on(net.a, "ports=80", "clients=10.12.0.0/16");
        assertThat(owner.kit().deepCheck(owner.ctx())).isEqualTo(Health.healthy());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ports=http", "ports=70000", "ports=81-80", "ports=all/80", "ports=icmp/8", "clients=10.1/16"})
    @DisplayName("a wrong port or block is refused by the name of its parameter")
    void wrongParameters(String parameter) throws KitException {
        assertThat(failedRestore(on(net.a, parameter)))
                .hasMessageContaining("parameter " + parameter.substring(0, parameter.indexOf('=')));
    }

    @Test
    @DisplayName(
            "under random groups and ACLs, a walk arrives exactly when aws-sim, which shares no code with it, opens the connection")
    void agreesWithTheDataPlane() throws KitException {
        SimSubnet near = net.a.vpc().subnet("10.10.2.0/24", net.a.subnet().zone());
        SimSubnet far = net.b.vpc().subnet("10.11.2.0/24", net.b.subnet().zone());
        List<SimSubnet> subnets = List.of(net.a.subnet(), near, net.b.subnet(), far);
        Map<String, Client> clients = new TreeMap<>();
        subnets.stream()
                .map(subnet -> subnet.instance("client"))
                .forEach(client -> clients.put(client.privateIp(), client.client()));
        clients.put(
                "10.200.0.9",
                new Client.OnPremises(
                        net.a.region().name(),
                        net.a.gateway().vpn("10.200.0.0/16").id(),
                        "10.200.0.9"));
        Set<Boolean> results = new HashSet<>();
        for (int seed = 0; seed < 25; seed++) {
            Random random = new Random(seed);
            subnets.forEach(subnet -> subnet.networkAcl(randomEntries(random)));
            net.a
                    .vpc()
                    .securityGroup("seed-" + seed)
                    .allow(randomTraffic(random), randomBlock(random))
                    .allow(WEB, "10.10.0.0/15")
                    .protect(net.a.node());

            ReachabilityCheck walk = walk("ports=80", "clients=" + String.join(",", clients.keySet()));

            for (var client : clients.entrySet()) {
                List<PacketPath> ways = walk.ways().stream()
                        .filter(path -> path.source().blocks().contains(CidrBlock.parse(client.getKey())))
                        .toList();
                PacketResult real = aws.sim().world().connect(client.getValue(), ADDRESS, WEB);
                boolean arrives = ways.stream().allMatch(path -> path.verdict().kind() == Kind.ARRIVES);
                assertThat(ways).hasSize(2);
                assertThat(arrives)
                        .as("seed %d: %s; %s", seed, ways, real.reason())
                        .isEqualTo(real instanceof PacketResult.Delivered);
                results.add(arrives);
            }
        }
        assertThat(results).containsOnly(true, false);
    }

    private static NetworkAcl.Entry[] randomEntries(Random random) {
        List<NetworkAcl.Entry> entries = new ArrayList<>();
        for (Direction direction : Direction.values()) {
            entries.add(entry(direction, 1, Action.ALLOW, randomTraffic(random), randomBlock(random)));
            entries.add(entry(direction, 2, Action.DENY, randomTraffic(random), randomBlock(random)));
            entries.add(
                    entry(direction, 3, Action.ALLOW, Traffic.ALL, random.nextInt(8) == 0 ? randomBlock(random) : ANY));
        }
        return entries.toArray(NetworkAcl.Entry[]::new);
    }

    private static Traffic randomTraffic(Random random) {
        List<Traffic> all =
                List.of(Traffic.ALL, WEB, Traffic.udp(80), Traffic.tcp(81), new Traffic(Traffic.TCP, 1024, 65_535));
        return all.get(random.nextInt(all.size()));
    }

    private static String randomBlock(Random random) {
        List<String> all =
                List.of(ANY, VIP, "10.10.1.0/24", "10.10.2.0/24", "10.11.0.0/16", "10.11.2.0/24", "10.200.0.0/16");
        return all.get(random.nextInt(all.size()));
    }
}

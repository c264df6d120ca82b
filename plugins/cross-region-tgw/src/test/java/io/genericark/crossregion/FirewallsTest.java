package io.genericark.crossregion;

import static io.genericark.crossregion.Designs.ANY;
import static io.genericark.crossregion.Sketch.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.plan.AppliedPlan;
import io.genericark.aws.vip.plan.Plan;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.PlanRequest;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.plan.VipChange.RouteChange;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.RouteTable;
import io.genericark.aws.vip.topology.Subnet;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.topology.Vpc;
import io.genericark.aws.vip.walk.Clients;
import io.genericark.aws.vip.walk.PacketPath;
import io.genericark.aws.vip.walk.PacketPath.Direction;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.Verdict;
import io.genericark.aws.vip.walk.WalkText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Plans and walks on networks with firewalls, segments and parts that cannot be read. */
class FirewallsTest {

    private static Plan plan(Sketch sketch, String eni, Scope scope) {
        return Plan.of(new PlanRequest(List.of(VIP), new EniId(eni), scope), sketch.topology());
    }

    private static Plan plan(Sketch sketch, String eni) {
        return plan(sketch, eni, Scope.all(Missing.LEAVE));
    }

    private static List<String> writes(Plan plan) {
        return plan.changes().stream()
                .map(RouteChange.class::cast)
                .map(change -> change.table() + " " + change.to())
                .toList();
    }

    private static List<PlanFinding.Kind> kinds(Plan plan) {
        return plan.findings().stream().map(PlanFinding::kind).toList();
    }

    /** Walks the network as it is after the VIP has moved to this interface. */
    private static ReachabilityCheck walk(Sketch sketch, String eni, String... clients) {
        return ReachabilityCheck.of(
                AppliedPlan.of(sketch.topology(), plan(sketch, eni).changes()),
                AccessRules.NONE,
                new EniId(eni),
                VIP,
                new Clients(Stream.of(clients).map(CidrBlock::parse).toList(), List.of()));
    }

    private static PacketPath path(ReachabilityCheck walk, String source, Direction direction) {
        return walk.from(List.of(source)).ways().stream()
                .filter(path -> path.direction() == direction)
                .findFirst()
                .orElseThrow();
    }

    @Test
    @DisplayName(
            "with a firewall in each region, the tables behind the firewalls change, and both directions pass both firewalls")
    void inspectionInEachRegion() {
        for (Sketch sketch : List.of(
                Designs.inspectionInEachRegion(),
                Designs.inspectionInEachRegion().withoutEndpointInterfaces())) {
            Plan plan = plan(sketch, "eni-b");

            assertThat(writes(plan))
                    .containsExactly("rtb-b eni-b", "tgw-rtb-b tgw-attach-b", "tgw-rtb-a tgw-attach-ab", "rtb-a tgw-a");
            assertThat(plan.findings()).isEmpty();
            assertThat(walk(sketch, "eni-b").isGood()).isTrue();
        }
        Golden.check(
                "walk-inspection.txt", WalkText.ways(walk(Designs.inspectionInEachRegion(), "eni-b", "10.1.1.0/24")));
    }

    @Test
    @DisplayName("a route to a firewall in an account without a role is kept, and the table behind it follows the node")
    void firewallInAnotherAccount() {
        Sketch sketch = Designs.centralInspection()
                .tgwRoute("tgw-rtb-spokes", VIP, "tgw-attach-fw")
                .ofAnotherAccount("fw");

        assertThat(plan(sketch, "eni-a"))
                .extracting(Plan::changes, Plan::findings)
                .containsExactly(List.of(), List.of());
        assertThat(path(walk(sketch, "eni-a2"), "vpc-dev", Direction.TO_VIP)
                        .verdict()
                        .conditions())
                .containsExactly("vpc-fw, which was not read, passes it on");
        assertThat(writes(plan(
                        Designs.inspectionInEachRegion().ofAnotherAccount("fwa").ofAnotherAccount("fwb"), "eni-b")))
                .containsExactly("rtb-b eni-b", "tgw-rtb-b tgw-attach-b", "tgw-rtb-a tgw-attach-ab", "rtb-a tgw-a");
    }

    @Test
    @DisplayName("a firewall that only the VIP passes is kept, whether or not its VPC can be read")
    void firewallForTheVipAlone() {
        Supplier<Sketch> design = () -> Designs.centralInspection()
                .without("tgw-rtb-spokes", CidrBlock.parse(ANY))
                .route("tgw-rtb-spokes", "10.1.0.0/16", "tgw-attach-a")
                .tgwRoute("tgw-rtb-spokes", VIP, "tgw-attach-fw");

        assertThat(plan(design.get(), "eni-a").changes()).isEmpty();
        assertThat(writes(plan(
                        design.get()
                                .ofAnotherAccount("fw")
                                .applianceMode("fw", Optional.empty())
                                .silentAccount("a"),
                        "eni-a")))
                .isEmpty();
        assertThat(plan(design.get().ofAnotherAccount("fw").applianceMode("fw", Optional.empty()), "eni-a")
                        .changes())
                .isEmpty();
        assertThat(plan(design.get().ofAnotherAccount("fw").silentAccount("a"), "eni-a")
                        .changes())
                .isEmpty();
    }

    @Test
    @DisplayName("the route to a former owner's VPC is replaced although its account does not respond")
    void formerOwnerInSilentAccount() {
        Sketch sketch = new Sketch()
                .region("a")
                .spoke("a", "old", 20)
                .segment("a", "tgw-rtb-old", "tgw-attach-old")
                .vpcRoute("rtb-a", VIP, "tgw-a")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-old")
                .ofAnotherAccount("old");

        assertThat(writes(plan(sketch, "eni-a"))).containsExactly("rtb-a eni-a");
        assertThat(writes(plan(sketch.silentAccount("a"), "eni-a")))
                .containsExactly("rtb-a eni-a", "tgw-rtb-a tgw-attach-a");
    }

    @Test
    @DisplayName(
            "a table that inspects only remote traffic switches between firewall and node, also when the other region is silent")
    void onlyRemoteTrafficIsInspected() {
        Supplier<Sketch> design = () -> Designs.inspectionInEachRegion()
                .spoke("b", "dev", 20)
                .segment("b", "tgw-rtb-dev", "tgw-attach-dev")
                .route("tgw-rtb-dev", ANY, "tgw-attach-fwb")
                .route("tgw-rtb-dev", "10.2.0.0/16", "tgw-attach-b");

        Sketch atA = design.get().tgwRoute("tgw-rtb-dev", VIP, "tgw-attach-fwb");
        assertThat(writes(plan(atA, "eni-b"))).contains("tgw-rtb-dev tgw-attach-b");
        assertThat(writes(plan(atA.dead("a", "it did not answer"), "eni-b"))).contains("tgw-rtb-dev tgw-attach-b");
        assertThat(writes(plan(design.get().tgwRoute("tgw-rtb-dev", VIP, "tgw-attach-b"), "eni-a")))
                .containsExactly("tgw-rtb-dev tgw-attach-fwb");
    }

    @Test
    @DisplayName("the designed path through a hub wins over a direct peering")
    void hub() {
        assertThat(writes(plan(Designs.firewallInHub(), "eni-b")))
                .contains("tgw-rtb-h tgw-attach-bh")
                .noneMatch(it -> it.startsWith("tgw-rtb-clients"));
        assertThat(kinds(plan(Designs.firewallInHub(), "eni-b"))).isSubsetOf(PlanFinding.Kind.MISSING);
        assertThat(walk(Designs.firewallInHub(), "eni-b", "10.20.0.0/16").isGood())
                .isTrue();
    }

    @Test
    @DisplayName("when the path through a firewall is gone or cannot be read, no other path is taken")
    void noDetourAroundFirewall() {
        Plan gone = plan(Designs.firewallInHub().state("tgw-attach-ah", Attachment.State.GONE), "eni-b");
        Plan silent = plan(Designs.firewallInHub().dead("h", "it did not answer"), "eni-b");

        assertThat(Stream.of(gone, silent).flatMap(plan -> writes(plan).stream()))
                .noneMatch(it -> it.startsWith("tgw-rtb-clients"));
        assertThat(gone.findings())
                .anyMatch(it ->
                        it.kind() == PlanFinding.Kind.NO_WAY && it.toString().contains("tgw-rtb-clients"));
        assertThat(silent.findings())
                .anyMatch(it ->
                        it.kind() == PlanFinding.Kind.WAITING && it.toString().contains("tgw-rtb-clients"));
    }

    @Test
    @DisplayName("without firewalls, a detour is taken with a warning")
    void detour() {
        assertThat(plan(Sketch.threeRegions().state("tgw-attach-ab", Attachment.State.GONE), "eni-b")
                        .findings())
                .singleElement()
                .asString()
                .startsWith("10.99.0.10/32 takes a detour in tgw-rtb-a:");
    }

    @Test
    @DisplayName("a firewall in a node's own VPC stays in the path in both directions of a move")
    void firewallInNodeVpc() {
        Sketch sketch = Sketch.threeRegions()
                .table("a", "rtb-a-fw", RouteTable.Use.SUBNETS, 2)
                .endpoint("a", "a", Sketch.subnet("a", 2), "vpce-a")
                .route("rtb-a", "10.0.0.0/8", "vpce-a")
                .route("rtb-a-fw", "10.0.0.0/8", "tgw-a")
                .vpcRoute("rtb-a-fw", VIP, "eni-a");

        Plan away = plan(sketch, "eni-b");
        Topology moved = AppliedPlan.of(sketch.topology(), away.changes());
        Plan back = Plan.of(new PlanRequest(List.of(VIP), new EniId("eni-a"), Scope.all(Missing.LEAVE)), moved);

        assertThat(writes(away)).endsWith("rtb-a-fw tgw-a", "rtb-a vpce-a");
        assertThat(AppliedPlan.of(moved, back.changes())).isEqualTo(sketch.topology());
    }

    @Test
    @DisplayName("create-missing writes no route past a firewall or a blackhole, unless include-tables names the table")
    void createMissing() {
        Plan segments = plan(Designs.segments(), "eni-a", Scope.all(Missing.CREATE));
        Scope named = new Scope(
                Set.of(), Set.of(new TableId("tgw-rtb-dev"), new TableId("tgw-rtb-spokes")), Set.of(), Missing.CREATE);

        assertThat(writes(segments)).containsExactly("rtb-shared tgw-a");
        assertThat(segments.findings())
                .as("the other tables are isolated, or serve the egress VPC")
                .isEmpty();
        assertThat(plan(Designs.segments(), "eni-a").findings())
                .noneMatch(it -> it.toString().contains("create-missing"));
        assertThat(writes(plan(Designs.segments(), "eni-a", named))).containsExactly("tgw-rtb-dev tgw-attach-a");
        assertThat(writes(plan(Designs.centralInspection(), "eni-a", Scope.all(Missing.CREATE))))
                .containsExactly("rtb-fw tgw-a", "rtb-dev tgw-a");
        assertThat(writes(plan(Designs.centralInspection(), "eni-a", named)))
                .containsExactly("tgw-rtb-spokes tgw-attach-fw");
    }

    @Test
    @DisplayName(
            "create-missing leaves out a table through which a default route would lead an isolated network to the VIP")
    void createMissingBehindSharedFirewall() {
        Sketch sketch = Designs.centralInspection().without("tgw-rtb-a", VIP);
        assertThat(writes(plan(sketch, "eni-a", Scope.all(Missing.CREATE)))).contains("tgw-rtb-a tgw-attach-a");

        sketch.segment("a", "tgw-rtb-dev", "tgw-attach-dev")
                .route("tgw-rtb-dev", ANY, "tgw-attach-fw")
                .route("tgw-rtb-dev", "10.1.0.0/16", "!");
        Topology after = AppliedPlan.of(
                sketch.topology(),
                plan(sketch, "eni-a", Scope.all(Missing.CREATE)).changes());

        assertThat(path(ReachabilityCheck.of(after, new EniId("eni-a"), VIP), "vpc-dev", Direction.TO_VIP)
                        .verdict()
                        .isFailure())
                .isTrue();
    }

    @Test
    @DisplayName("a working path through a firewall holds only if the firewall lets it pass, and needs no command")
    void verifyThroughFirewall() {
        ReachabilityCheck walk = walk(Designs.centralInspection(), "eni-a2");

        assertThat(walk.isGood()).isTrue();
        assertThat(walk.ways()).flatMap(path -> path.verdict().next()).isEmpty();
        assertThat(walk.from(List.of("vpc-dev")).ways())
                .hasSize(2)
                .allSatisfy(path ->
                        assertThat(path.verdict().conditions()).containsExactly("the firewall in vpc-fw lets it pass"));
    }

    @Test
    @DisplayName(
            "a flow whose directions pass different firewalls is blocked: past the firewall, or in two zones without appliance mode")
    void asymmetry() {
        Sketch bypassed = Designs.centralInspection().route("tgw-rtb-spokes", "10.20.0.0/16", "tgw-attach-dev");
        Sketch zonal = Designs.centralInspection().applianceMode("fw", Optional.of(Attachment.ApplianceMode.OFF));

        assertThat(path(walk(bypassed, "eni-a"), "vpc-dev", Direction.BACK)
                        .verdict()
                        .kind())
                .isEqualTo(Verdict.Kind.BLOCKED);
        assertThat(walk(zonal, "eni-a").isGood()).isTrue();
        assertThat(path(walk(zonal, "eni-a2"), "vpc-dev", Direction.BACK).verdict())
                .extracting(Verdict::kind, Verdict::reason)
                .containsExactly(
                        Verdict.Kind.BLOCKED,
                        "requests pass vpce-fw1 in vpc-fw, replies vpce-fw2, and its attachment is not in appliance mode: a stateful firewall drops such a flow");
    }

    @Test
    @DisplayName("a firewall attachment is passed like an inspection VPC")
    void firewallAttachment() {
        Sketch sketch = Designs.centralInspection()
                .attached(new Attachment.End(
                        new AttachmentId("tgw-attach-nf"),
                        new TgwId("tgw-a"),
                        Attachment.Kind.NETWORK_FUNCTION,
                        "firewall",
                        Attachment.State.AVAILABLE))
                .associate("tgw-rtb-a", "tgw-attach-nf")
                .route("tgw-rtb-spokes", ANY, "tgw-attach-nf")
                .tgwRoute("tgw-rtb-spokes", VIP, "tgw-attach-a");

        assertThat(writes(plan(sketch, "eni-a"))).containsExactly("tgw-rtb-spokes tgw-attach-nf");
        assertThat(walk(sketch, "eni-a", "10.20.0.0/16").isGood()).isTrue();
    }

    @Test
    @DisplayName("no command ends an isolation, whether by a blackhole or by the lack of a route")
    void noCommandsForIsolatedNetworks() {
        Sketch withoutRoutes = Designs.segments();
        Stream.of("tgw-rtb-prod", "tgw-rtb-dev")
                .forEach(table -> withoutRoutes.without(table, CidrBlock.parse("10.0.0.0/8")));

        for (Sketch sketch : List.of(Designs.segments(), withoutRoutes)) {
            assertThat(walk(sketch, "eni-a", "10.20.0.0/16")
                            .from(List.of("vpc-dev"))
                            .ways())
                    .hasSize(2)
                    .allSatisfy(path -> {
                        assertThat(path.verdict().isFailure()).isTrue();
                        assertThat(path.verdict().next()).isEmpty();
                        assertThat(path.wrong()).isEmpty();
                    });
        }
    }

    @Test
    @DisplayName(
            "replies that follow a default route to an egress VPC get a route in the gateway, not one that makes a loop")
    void repliesIntoEgress() {
        Sketch sketch = Sketch.threeRegions()
                .spoke("b", "egress", 22)
                .associate("tgw-rtb-b", "tgw-attach-egress")
                .route("rtb-egress", ANY, "nat-1")
                .route("tgw-rtb-b", ANY, "tgw-attach-egress")
                .without("tgw-rtb-b", CidrBlock.parse("10.1.0.0/16"));

        PacketPath back = path(walk(sketch, "eni-b"), "vpc-a", Direction.BACK);

        assertThat(back.wrong()).contains(new TableId("tgw-rtb-b"));
        assertThat(back.verdict().next())
                .singleElement()
                .asString()
                .endsWith(
                        "tgw-rtb-b --destination-cidr-block 10.1.0.0/16 --transit-gateway-attachment-id tgw-attach-ab");
    }

    @Test
    @DisplayName("a VPC of an account without a role is walked from its gateway, and is never called good")
    void spokeOfAnotherAccount() {
        Sketch sketch = Sketch.threeRegions()
                .spoke("a", "dev", 20)
                .segment("a", "tgw-rtb-dev", "tgw-attach-dev")
                .route("tgw-rtb-dev", "10.1.0.0/16", "tgw-attach-a")
                .route("tgw-rtb-a", "10.20.0.0/16", "tgw-attach-dev")
                .ofAnotherAccount("dev");

        PacketPath lost = path(walk(sketch, "eni-a"), "vpc-dev", Direction.TO_VIP);
        assertThat(lost.verdict().kind()).isEqualTo(Verdict.Kind.BLACKHOLE);
        assertThat(lost.verdict().next()).singleElement().asString().contains("tgw-rtb-dev", "tgw-attach-a");

        sketch.tgwRoute("tgw-rtb-dev", VIP, "tgw-attach-a");
        assertThat(path(walk(sketch, "eni-a"), "vpc-dev", Direction.TO_VIP)
                        .verdict()
                        .reason())
                .contains("no role of account 222222222222");
        assertThat(walk(sketch, "eni-a").isGood()).isFalse();
        assertThat(walk(sketch, "eni-a", "10.20.1.0/24").ways())
                .singleElement()
                .matches(path -> path.source().names().contains("vpc-dev"));
        assertThat(walk(sketch, "eni-a", "10.2.0.0/16").isGood()).isTrue();
    }

    @Test
    @DisplayName(
            "a silent region, an attachment of an unknown kind and a route to Cloud WAN are named as unknown, and stop no plan")
    void namesWhatItCannotWalk() {
        Sketch sketch = Sketch.threeRegions()
                .dead("a", "it did not answer")
                .attached(new Attachment.End(
                        new AttachmentId("tgw-attach-new"),
                        new TgwId("tgw-b"),
                        Attachment.Kind.OTHER,
                        "new-1",
                        Attachment.State.AVAILABLE))
                .associate("tgw-rtb-b", "tgw-attach-new")
                .spoke("c", "wan", 20)
                .route("rtb-wan", ANY, "arn:aws:networkmanager::111111111111:core-network/core-network-1");

        assertThat(writes(plan(sketch, "eni-b")))
                .containsExactly("rtb-b eni-b", "tgw-rtb-b tgw-attach-b", "tgw-rtb-c tgw-attach-bc");
        assertThat(walk(sketch, "eni-b").ways())
                .filteredOn(path -> path.verdict().kind() == Verdict.Kind.UNKNOWN)
                .extracting(
                        path -> path.source() + " in " + path.source().place().region())
                .containsExactly(
                        "vpc-wan c-az1 (subnet-wan1) in region-c",
                        "new-1 (tgw-attach-new) in region-b",
                        "tgw-a (tgw-attach-ab) in region-b",
                        "tgw-a (tgw-attach-ac) in region-c",
                        "any network in region-a");
    }

    @Test
    @DisplayName(
            "a move loses the clients whose gateway reaches the VIP by a default route only, and none that were lost before")
    void lostClients() {
        Sketch sketch = Sketch.threeRegions()
                .without("tgw-rtb-b", VIP)
                .route("tgw-rtb-b", ANY, "tgw-attach-ab")
                .without("tgw-rtb-c", VIP);

        assertThat(walk(sketch, "eni-a").lostIn(walk(sketch, "eni-b")))
                .extracting(path -> path.source().label())
                .containsExactly("vpc-a a-az1", "vpc-a a-az2");
        assertThat(walk(Sketch.threeRegions(), "eni-a").lostIn(walk(Sketch.threeRegions(), "eni-b")))
                .isEmpty();
    }

    @Test
    @DisplayName("each gateway uses its own id of a peering that has two")
    void twoIds() {
        Sketch sketch = new Sketch()
                .region("a")
                .region("b")
                .peeringWithTwoIds("a", "b")
                .route("rtb-a", ANY, "tgw-a")
                .route("rtb-b", ANY, "tgw-b")
                .route("tgw-rtb-a", "10.2.0.0/16", "tgw-attach-of-a")
                .vpcRoute("rtb-a", VIP, "eni-a")
                .vpcRoute("rtb-b", VIP, "tgw-b")
                .tgwRoute("tgw-rtb-a", VIP, "tgw-attach-a")
                .tgwRoute("tgw-rtb-b", VIP, "tgw-attach-a!");

        assertThat(writes(plan(sketch, "eni-a"))).containsExactly("tgw-rtb-b tgw-attach-of-b");
        assertThat(writes(plan(sketch, "eni-b"))).contains("tgw-rtb-a tgw-attach-of-a");
        assertThat(path(walk(sketch, "eni-b"), "vpc-a", Direction.BACK)
                        .verdict()
                        .next())
                .singleElement()
                .asString()
                .endsWith("tgw-attach-of-b");
        assertThat(walk(sketch.route("tgw-rtb-b", "10.1.0.0/16", "tgw-attach-of-b"), "eni-b")
                        .isGood())
                .isTrue();
    }

    @Test
    @DisplayName("an IPv6 VIP does not reach a node whose subnet has no IPv6 block")
    void nodeWithoutIpv6() {
        Topology topology = new Sketch()
                .region("a")
                .vpcRoute("rtb-a", Sketch.SIXTH, "eni-a")
                .topology();
        Vpc vpc = topology.vpcs().getFirst();
        Subnet own = vpc.subnets().getFirst();
        Vpc without = new Vpc(
                vpc.id(),
                vpc.place(),
                vpc.blocks(),
                List.of(
                        new Subnet(own.id(), own.zone(), own.blocks().subList(0, 1)),
                        vpc.subnets().getLast()));
        Topology changed = new Topology(
                topology.read(),
                List.of(),
                List.of(without),
                topology.routeTables(),
                topology.enis(),
                topology.tgws(),
                topology.attachments(),
                topology.tgwTables());

        assertThat(ReachabilityCheck.of(changed, new EniId("eni-a"), Sketch.SIXTH)
                        .ways()
                        .getFirst()
                        .verdict())
                .isEqualTo(new Verdict(Verdict.Kind.BLACKHOLE, "subnet-a1 of eni-a of node-a has no IPv6 block"));
    }
}

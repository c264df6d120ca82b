package io.genericark.crossregion;

import static io.genericark.crossregion.Designs.ANY;
import static io.genericark.crossregion.Sketch.VIP;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.walk.Verdict.Kind;
import io.genericark.aws.vip.walk.WalkJson;
import io.genericark.aws.vip.walk.WalkText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Networks that a blackhole or a missing route isolates from a node, and the VIP of that node. */
class IsolationTest {
    private static final String BLACKHOLE = "aws ec2 create-transit-gateway-route --region region-a"
            + " --transit-gateway-route-table-id tgw-rtb-sandbox --destination-cidr-block 10.99.0.10/32 --blackhole";
    private static final List<String> TO_DR = List.of("rtb-dr eni-dr", "tgw-rtb-a tgw-attach-dr", "rtb-a tgw-a");

    @Test
    @DisplayName(
            "a network that passes its blackhole by way of the former owner's VPC is reported by the plan and the walk")
    void throughFormerOwner() {
        Sketch sketch = Designs.partnerOfOneNode().route("tgw-rtb-partner", "10.20.0.0/16", "!");
        Move move = Move.of(sketch, "eni-dr");

        assertThat(move.writes()).isEqualTo(TO_DR);
        assertThat(move.findings())
                .singleElement()
                .asString()
                .startsWith(
                        "10.99.0.10/32 is reachable from vpc-partner: tgw-rtb-partner has a blackhole for the own address of eni-dr");
        assertThat(move.from("vpc-partner").verdict().reason())
                .isEqualTo(
                        "reaches eni-dr of node-dr, although tgw-rtb-partner has a blackhole for that node's own address");
        assertThat(move.from("vpc-partner").verdict().next())
                .as("it is a client of node-a")
                .isEmpty();
        assertThat(move.walk().isGood()).isFalse();
        assertThat(WalkText.verdicts(move.walk()))
                .contains("EXPOSED from vpc-partner", "Exposed to isolated networks: 1.");
        assertThat(WalkJson.of(move.walk())).contains("\"verdict\":\"exposed\"");
        assertThat(Move.of(sketch, "eni-a").walk().isGood()).isTrue();
        assertThat(Move.of(sketch, "eni-a").findings()).isEmpty();
    }

    @Test
    @DisplayName("a segment without a route to the node keeps its route for the VIP, with a warning")
    void withheldRoute() {
        Move move = Move.of(Designs.partnerOfOneNode(), "eni-dr");
        Move closed = Move.of(
                Designs.partnerOfOneNode().without("rtb-a", VIP).without("rtb-a", CidrBlock.parse(ANY)), "eni-dr");

        assertThat(move.writes()).isEqualTo(TO_DR);
        assertThat(move.findings())
                .singleElement()
                .asString()
                .contains("reachable from vpc-partner: tgw-rtb-partner has no route");
        assertThat(move.from("vpc-partner").verdict().kind()).isEqualTo(Kind.EXPOSED);
        assertThat(closed.findings())
                .singleElement()
                .asString()
                .contains(
                        "is not changed in tgw-rtb-partner: tgw-rtb-partner has no route for the own address of eni-dr");
    }

    @Test
    @DisplayName("a default route to an egress VPC is no route to the node, unless that VPC sends the packets on")
    void defaultRouteToEgress() {
        Sketch sketch = Designs.partnerOfOneNode()
                .spoke("a", "egress", 22)
                .associate("tgw-rtb-a", "tgw-attach-egress")
                .route("rtb-egress", ANY, "nat-1")
                .route("tgw-rtb-partner", ANY, "tgw-attach-egress");

        assertThat(Move.of(sketch, "eni-dr").writes()).isEqualTo(TO_DR);
        assertThat(Move.of(sketch, "eni-dr").from("vpc-partner").verdict().reason())
                .contains("tgw-rtb-partner has no route");
        assertThat(Move.of(sketch.route("rtb-egress", "10.0.0.0/8", "tgw-a"), "eni-dr")
                        .from("vpc-partner")
                        .verdict()
                        .kind())
                .isEqualTo(Kind.ARRIVES);
    }

    @Test
    @DisplayName("create-missing opens no way through an egress VPC that sends the VIP straight back")
    void backFromEgress() {
        Sketch sketch = new Sketch()
                .region("a")
                .node("a", "a2")
                .spoke("a", "dev", 20)
                .spoke("a", "egress", 22)
                .associate("tgw-rtb-a", "tgw-attach-egress")
                .route("tgw-rtb-a", "10.1.0.0/16", "tgw-attach-a")
                .route("tgw-rtb-a", ANY, "tgw-attach-egress")
                .route("rtb-egress", ANY, "nat-1")
                .route("rtb-egress", "10.0.0.0/8", "tgw-a")
                .segment("a", "tgw-rtb-dev", "tgw-attach-dev")
                .route("tgw-rtb-dev", ANY, "tgw-attach-egress")
                .route("tgw-rtb-dev", "10.1.0.0/16", "!");
        Move move = Move.of(sketch, "eni-a", Scope.all(Missing.CREATE));

        assertThat(move.writes()).containsExactly("rtb-a eni-a");
        assertThat(move.findings()).anyMatch(it -> it.contains("gets no route in tgw-rtb-a: it would admit vpc-dev,"));
    }

    @Test
    @DisplayName("a table that include-tables lists follows the VIP although it is isolated, and its clients are ok")
    void listedTable() {
        Set<TableId> all = Stream.of("rtb-a", "rtb-dr", "tgw-rtb-a", "tgw-rtb-partner")
                .map(TableId::new)
                .collect(Collectors.toSet());
        Move move = Move.of(Designs.partnerOfOneNode(), "eni-dr", new Scope(Set.of(), all, Set.of(), Missing.LEAVE));

        assertThat(move.writes()).contains("tgw-rtb-partner tgw-attach-dr");
        assertThat(move.findings()).isEmpty();
        assertThat(move.walk().isGood()).isTrue();
    }

    @Test
    @DisplayName("a table that serves only the node's VPC needs no route to that VPC")
    void tableOfOwnVpc() {
        Sketch sketch = Designs.partnerOfOneNode()
                .route("tgw-rtb-partner", "10.20.0.0/16", "tgw-attach-dr")
                .segment("a", "tgw-rtb-dr", "tgw-attach-dr")
                .route("tgw-rtb-dr", "10.1.0.0/16", "tgw-attach-a")
                .route("tgw-rtb-dr", "10.21.0.0/16", "tgw-attach-partner")
                .tgwRoute("tgw-rtb-dr", VIP, "tgw-attach-a");

        assertThat(Move.of(sketch, "eni-dr").findings()).isEmpty();
        assertThat(Move.of(sketch, "eni-dr").walk().isGood()).isTrue();
    }

    @Test
    @DisplayName("a deleted peering isolates nothing: a segment takes a detour, with a warning")
    void brokenPath() {
        Sketch sketch = Sketch.threeRegions()
                .spoke("c", "dev", 20)
                .segment("c", "tgw-rtb-dev", "tgw-attach-dev")
                .state("tgw-attach-ab", Attachment.State.GONE);
        Move move = Move.of(sketch, "eni-b");

        assertThat(move.writes()).contains("tgw-rtb-a tgw-attach-ac");
        assertThat(move.plan().findings()).extracting(PlanFinding::kind).containsExactly(PlanFinding.Kind.DETOUR);
        assertThat(move.from("vpc-a").verdict().kind()).isEqualTo(Kind.ARRIVES);
    }

    @Test
    @DisplayName(
            "a network whose default route carries the VIP past its blackhole is exposed until the printed blackhole is added")
    void throughFirewall() {
        Move move = Move.of(Designs.sandboxBehindFirewall(), "eni-a2");
        Move closed = Move.of(Designs.sandboxBehindFirewall().tgwRoute("tgw-rtb-sandbox", VIP, "!"), "eni-a2");

        assertThat(move.from("vpc-dev").verdict().kind()).isEqualTo(Kind.ARRIVES);
        assertThat(move.from("vpc-sandbox").verdict().kind()).isEqualTo(Kind.EXPOSED);
        assertThat(move.from("vpc-sandbox").verdict().next()).containsExactly(BLACKHOLE);
        assertThat(move.plan().findings()).extracting(PlanFinding::kind).containsExactly(PlanFinding.Kind.EXPOSED);
        assertThat(closed.from("vpc-sandbox").verdict().kind()).isEqualTo(Kind.ISOLATED);
        assertThat(closed.from("vpc-dev").verdict().kind()).isEqualTo(Kind.ARRIVES);
        assertThat(closed.findings()).isEmpty();
    }

    @Test
    @DisplayName("an isolated VPC of an account without a role is reported, too")
    void ofAnotherAccount() {
        Move move = Move.of(Designs.sandboxBehindFirewall().ofAnotherAccount("sandbox"), "eni-a");

        assertThat(move.findings()).singleElement().asString().contains("is reachable from vpc-sandbox");
        assertThat(move.from("vpc-sandbox").verdict().reason()).contains("although tgw-rtb-sandbox has a blackhole");
    }

    @Test
    @DisplayName("a route that would admit an isolated network is proposed only after the blackhole that keeps it out")
    void blackholeFirst() {
        Sketch inGateway = Designs.sandboxBehindFirewall().without("tgw-rtb-a", VIP);
        Sketch inVpc =
                Designs.sandboxBehindFirewall().route("rtb-fw", ANY, "nat-1").route("rtb-fw", "10.0.0.0/11", "tgw-a");

        for (Sketch sketch : List.of(inGateway, inVpc)) {
            Move move = Move.of(sketch, "eni-a");
            assertThat(move.from("vpc-dev").verdict().next()).hasSize(2).startsWith(BLACKHOLE);
            assertThat(move.walk().from(List.of("vpc-sandbox")).ways())
                    .flatMap(path -> path.verdict().next())
                    .isEmpty();
        }
    }

    @Test
    @DisplayName("no route is proposed if the blackhole would cut that network off from another node")
    void noSafeRoute() {
        Sketch sketch = Designs.sandboxBehindFirewall()
                .without("tgw-rtb-a", VIP)
                .instanceIn("a", "dev", Optional.of("node-dev"));
        Move move = Move.of(sketch, "eni-a");

        assertThat(move.from("vpc-dev").verdict().next()).isEmpty();
        assertThat(move.from("vpc-dev").verdict().reason())
                .endsWith("a repair would admit vpc-sandbox, which is isolated from the node");
    }

    @Test
    @DisplayName(
            "create-missing names the one route that it withholds and the network that this keeps out, and creates it after the blackhole")
    void withheldCreation() {
        Sketch sketch = Designs.sandboxBehindFirewall().without("tgw-rtb-a", VIP);

        assertThat(Move.of(sketch, "eni-a", Scope.all(Missing.CREATE)).findings())
                .singleElement()
                .asString()
                .startsWith("10.99.0.10/32 gets no route in tgw-rtb-a: it would admit vpc-sandbox,");
        assertThat(Move.of(sketch.tgwRoute("tgw-rtb-sandbox", VIP, "!"), "eni-a", Scope.all(Missing.CREATE))
                        .writes())
                .contains("tgw-rtb-a tgw-attach-a");
    }

    @Test
    @DisplayName("a healthy network gets no warning about a table that no subnet uses")
    void unusedTable() {
        Sketch sketch = Designs.centralInspection().unusedTable("a", "fw", "rtb-fw-spare");

        assertThat(Move.of(sketch, "eni-a2").findings()).isEmpty();
        assertThat(Move.of(sketch, "eni-a2", Scope.all(Missing.CREATE)).findings())
                .isEmpty();
    }
}

package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.aws.vip.walk.WalkText;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.topology.InspectionHub;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimRegion;
import io.genericark.awssim.world.SimRouteTable;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVpc;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The kit on aws-sim, whose firewalls drop a connection unless they see both of its directions. */
@Tag("ci")
final class LandingZoneTest extends KitOnSampleNet {
    private static final String NETWORK = "222222222222";
    private static final String SECURITY = "333333333333";
    private static final String SPOKES = "444444444444";
    private static final Traffic WEB = Traffic.tcp(80);

    private final AwsWorld world = aws.sim().world();

    /** A hub of the network account, with a node in the world's own account and a client in a fourth. */
    private record Hub(InspectionHub inspection, SampleNet.Corner corner, SimInstance client) {}

    private Hub hub(String name, String regionName, int number) {
        SimRegion region = world.region(regionName);
        InspectionHub hub = InspectionHub.of(region.of(NETWORK).transitGateway(name), region.of(SECURITY), number);
        SimVpc vpc = region.vpc("10." + number + ".0.0/20");
        SimSubnet subnet = vpc.subnet("10." + number + ".1.0/24", regionName + "a");
        SimInstance node = subnet.instance(name).sourceDestCheck(SourceDestCheck.OFF);
        vpc.securityGroup("nodes").allow(WEB, "10.0.0.0/8").protect(node);
        SampleNet.Corner corner =
                new SampleNet.Corner(name, number, region, vpc, subnet, node, hub.gateway(), hub.attach(vpc));
        SampleNet.tag(corner, operator, aws.endpoint());
        SimVpc spoke = region.of(SPOKES).vpc("10." + number + ".16.0/20");
        SimInstance client =
                spoke.subnet("10." + number + ".17.0/24", regionName + "b").instance("client");
        hub.attach(spoke);
        return new Hub(hub, corner, client);
    }

    /** Two peered hubs, with the VIP at the first. */
    private List<Hub> hubs(String second) {
        Stream.of(NETWORK, SECURITY, SPOKES).forEach(account -> world.accounts().addRole(OtherAccount.role(account)));
        Hub a = hub("a", "ap-northeast-1", 1);
        Hub b = hub("b", second, 2);
        a.inspection().peer("10.1.0.0/16", b.inspection(), "10.2.0.0/16");
        a.corner().table().route(VIP, a.corner().node());
        a.inspection().after().route(VIP, a.corner().attachment());
        b.corner().table().route(VIP, b.corner().gateway().id());
        b.inspection()
                .after()
                .route(VIP, b.corner().gateway().peeringWith(a.corner().gateway()));
        return List.of(a, b);
    }

    private Run on(Hub hub, String... accounts) throws KitException {
        return on(
                hub.corner(),
                "sts-endpoint=" + aws.endpoint(),
                "roles=" + Stream.of(accounts).map(OtherAccount::role).collect(Collectors.joining(",")));
    }

    private void assertConnected(List<Hub> hubs, Hub owner) {
        assertThat(hubs)
                .allSatisfy(hub -> assertThat(world.connect(hub.client().client(), ADDRESS, WEB))
                        .isInstanceOfSatisfying(
                                PacketResult.Delivered.class,
                                it -> assertThat(it.eni().value())
                                        .isEqualTo(owner.corner().eni())));
    }

    private static ReachabilityCheck walk(Run run, Hub owner) throws KitException {
        Snapshot seen = Snapshot.read(run.kit().snapshot(run.ctx()));
        return ReachabilityCheck.of(
                seen.topology(), new EniId(owner.corner().eni()), seen.vips().getFirst());
    }

    @Test
    @DisplayName(
            "with a role of the network account alone, connections follow through both firewalls, and the walk names the other accounts")
    void networkRoleOnly() throws KitException {
        List<Hub> hubs = hubs("us-west-2");
        hubs.forEach(hub -> hub.inspection()
                .before()
                .route(
                        VIP,
                        Objects.requireNonNull(
                                hub.inspection().before().routes().getFirst().attachment())));
        Run run = on(hubs.getLast(), NETWORK);

        run.restore();

        assertThat(writes()).hasSize(4);
        assertConnected(hubs, hubs.getLast());
        assertThat(run.kit().quickCheck(run.ctx())).isEqualTo(Health.healthy());
        assertThat(WalkText.verdicts(walk(run, hubs.getLast())))
                .contains("no role of account " + SECURITY, "no role of account " + SPOKES);
    }

    @Test
    @DisplayName(
            "with all roles, over a peering that has two ids, the VIP moves there and back, and the walk finds each endpoint's subnet")
    void allRolesInOneRegion() throws KitException {
        List<Hub> hubs = hubs("ap-northeast-1");

        for (Hub owner : hubs.reversed()) {
            Run run = on(owner, NETWORK, SECURITY, SPOKES);
            run.restore();

            assertThat(run.ctx().warnings()).isEmpty();
            assertConnected(hubs, owner);
            ReachabilityCheck walk = walk(run, owner);
            assertThat(walk.isGood()).as(WalkText.verdicts(walk)).isTrue();
            assertThat(walk.ways())
                    .flatMap(path -> path.verdict().conditions())
                    .isNotEmpty()
                    .allMatch(it -> it.endsWith("lets it pass"));
        }
    }

    @Test
    @DisplayName(
            "a table that reaches the other regions through a firewall in its own VPC gets a route to that endpoint")
    void routeToEndpoint() throws KitException {
        SampleNet net = mesh().leadingToA(VIP);
        var firewall = net.a.subnet().firewall();
        SimSubnet clients = net.a.vpc().subnet("10.10.2.0/24", net.a.subnet().zone());
        SimRouteTable table = net.a
                .vpc()
                .routeTable()
                .associate(clients)
                .route("10.0.0.0/8", firewall)
                .route(VIP, net.a.node());

        on(net.b).restore();
        assertThat(table.target(VIP).map(Object::toString)).contains(firewall.value());

        on(net.a).restore();
        assertThat(table.target(VIP).map(Object::toString)).contains(net.a.eni());
    }

    @Test
    @DisplayName("a deep check warns of a spoke with only a default route whose packets its gateway drops")
    void spokeDroppedAtGateway() throws KitException {
        SampleNet net = mesh().leadingToA(VIP);
        net.c.table().deleteRoute(VIP);
        net.c.transitTable().deleteRoute(VIP);
        Run run = on(net.a);

        assertThat(run.kit().deepCheck(run.ctx()).toString())
                .contains("first wrong: " + net.c.transitTable().id());
    }
}

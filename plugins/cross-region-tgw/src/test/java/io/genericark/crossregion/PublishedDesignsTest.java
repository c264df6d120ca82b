package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.KitException;
import io.genericark.aws.vip.walk.WalkJson;
import io.genericark.aws.vip.walk.WalkText;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Client;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimTransitGateway;
import io.genericark.awssim.world.SimTransitTable;
import io.genericark.awssim.world.SimVpc;
import io.genericark.crossregion.SampleNet.Corner;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of AWS's guide to transit gateways, with nothing done for the VIP but what our guides say: tags, and create-missing. */
@Tag("ci")
final class PublishedDesignsTest extends KitOnSampleNet {
    private static final String ANY = "0.0.0.0/0";
    private static final String CREATE = "create-missing=true";
    private static final String REGIONS = "regions=ap-northeast-1,ap-northeast-3";
    private static final String OFFICE = "192.168.0.0/16";

    private final AwsWorld world = aws.sim().world();

    /** An attached VPC, 10.NUMBER.0.0/16, that sends everything to its gateway. */
    private record Spoke(
            SimTransitGateway gateway,
            int number,
            SimVpc vpc,
            SimSubnet subnet,
            TransitAttachmentId attachment,
            Client client) {
        static Spoke of(SimTransitGateway gateway, int number) {
            SimVpc vpc = gateway.region().vpc("10." + number + ".0.0/16");
            SimSubnet subnet =
                    vpc.subnet("10." + number + ".1.0/24", gateway.region().name() + "a");
            TransitAttachmentId attachment = gateway.attach(vpc);
            vpc.mainRouteTable().route(ANY, gateway.id());
            return new Spoke(
                    gateway,
                    number,
                    vpc,
                    subnet,
                    attachment,
                    subnet.instance("client").client());
        }

        String block() {
            return "10." + number + ".0.0/16";
        }
    }

    private Corner node(String name, Spoke in) {
        SimInstance node = in.subnet().instance(name).sourceDestCheck(SourceDestCheck.OFF);
        in.vpc().securityGroup("nodes-" + name).allow(Traffic.tcp(80), ANY).protect(node);
        Corner corner = new Corner(
                name, in.number(), in.gateway().region(), in.vpc(), in.subnet(), node, in.gateway(), in.attachment());
        SampleNet.tag(corner, operator, aws.endpoint());
        return corner;
    }

    /** An egress VPC as AWS draws it. The subnet of its NAT gateway routes these blocks back to the transit gateway. */
    private static TransitAttachmentId egressVpc(SimTransitGateway gateway, int number, String... returned) {
        String zone = gateway.region().name() + "a";
        SimVpc vpc = gateway.region().vpc("10." + number + ".0.0/16");
        SimSubnet ofNat = vpc.subnet("10." + number + ".2.0/24", zone);
        vpc.mainRouteTable().route(ANY, ofNat.natGateway());
        var publicTable = vpc.routeTable("public").associate(ofNat).route(ANY, vpc.internetGateway());
        TransitAttachmentId attachment = gateway.attach(vpc, vpc.subnet("10." + number + ".1.0/24", zone));
        List.of(returned).forEach(block -> publicTable.route(block, gateway.id()));
        return attachment;
    }

    private static TransitAttachmentId egressVpc(SimTransitGateway gateway, int number, List<Spoke> served) {
        return egressVpc(gateway, number, served.stream().map(Spoke::block).toArray(String[]::new));
    }

    /** A region of "Centralized outbound routing": the table prod has the nodes and their clients, and dev reaches only the internet. */
    private record Egress(Corner node, SimTransitTable prod, Spoke app, Spoke dev) {}

    private Egress egress(String name, String region, int number) {
        SimTransitGateway gateway = world.region(region).transitGateway(name);
        Spoke nodes = Spoke.of(gateway, number);
        Spoke app = Spoke.of(gateway, number + 1);
        Spoke dev = Spoke.of(gateway, number + 2);
        TransitAttachmentId out = egressVpc(gateway, number + 3, List.of(nodes, app, dev));
        gateway.table("dev").associate(dev.attachment()).route(ANY, out);
        SimTransitTable prod = gateway.table("prod").route(ANY, out);
        List.of(nodes, app).forEach(spoke -> prod.associate(spoke.attachment()).propagate(spoke.attachment()));
        return new Egress(node(name, nodes), prod, app, dev);
    }

    private List<Egress> twoRegionsWithEgress() {
        Egress a = egress("a", "ap-northeast-1", 0);
        Egress b = egress("b", "ap-northeast-3", 16);
        TransitAttachmentId peering = a.node().gateway().peer(b.node().gateway());
        a.prod().associate(peering).route("10.16.0.0/12", peering);
        b.prod().associate(peering).route("10.0.0.0/12", peering);
        return List.of(a, b);
    }

    @ParameterizedTest(name = "with a blackhole for all private addresses: {0}")
    @ValueSource(booleans = {false, true})
    @DisplayName("with centralized outbound routing, all production VPCs follow the VIP, and the others stay out")
    void centralEgress(boolean dropsPrivate) throws KitException {
        List<Egress> regions = twoRegionsWithEgress();
        if (dropsPrivate) {
            regions.forEach(region -> region.prod().blackhole("10.0.0.0/8"));
        }

        for (Egress owner : regions) {
            Run run = on(owner.node(), CREATE, REGIONS);
            run.restore();

            assertThat(regions).allMatch(region -> connects(region.app().client(), owner.node()));
            assertThat(regions).noneMatch(region -> connects(region.dev().client(), owner.node()));
            assertThat(run.ctx().warnings()).isEmpty();
            assertThat(problems(run)).isEmpty();
        }
    }

    @Test
    @DisplayName("behind central egress an isolated VPC gets one line and is no failure, unless clients names it")
    void isolatedStaysOut() throws KitException {
        List<Egress> regions = twoRegionsWithEgress();
        Corner owner = regions.getFirst().node();
        Run run = on(owner, CREATE, REGIONS);
        run.restore();

        var walk = verify(run, owner);
        String text = WalkText.verdicts(walk);
        assertThat(walk.isGood()).as(text).isTrue();
        assertThat(text).contains("8 of 8 paths work.");
        for (Egress region : regions) {
            String dev = region.dev().vpc().id().value();
            assertThat(text.lines().filter(line -> line.contains(dev)))
                    .singleElement()
                    .asString()
                    .contains("is isolated and stays out", "parameter clients");
            assertThat(walk.from(List.of(dev)).isGood()).isFalse();
            assertThat(run.kit().deepPreflight(run.ctx()))
                    .noneMatch(finding -> finding.what().contains(dev));
        }
        Run named = on(owner, CREATE, REGIONS, "clients=10.0.0.0/14");
        assertThat(verify(named, owner).isGood()).isFalse();
        assertThat(problems(named))
                .anyMatch(it -> it.contains(
                        "does not arrive from " + regions.getFirst().dev().vpc().id()));
    }

    @Test
    @DisplayName("a route that is withheld is one problem, however many VPCs wait for it")
    void withheldOnce() throws KitException {
        SharedNat net = sharedNat();
        Spoke other = Spoke.of(net.node().gateway(), 5);
        net.ofDev().blackhole(net.nodes().block());
        Run run = on(net.node(), CREATE, "ports=80");
        run.restore();

        assertThat(problems(run)).singleElement().asString().contains("it would admit");
        assertThat(run.kit().deepPreflight(run.ctx()))
                .filteredOn(finding -> finding.next().contains(blackhole(net.ofDev())))
                .singleElement()
                .satisfies(finding -> assertThat(finding.what())
                        .contains(net.app().vpc().id().value(), other.vpc().id().value()));
    }

    @Test
    @DisplayName(
            "without create-missing, the warnings and the walk blame the gateways' two tables, and print each command once")
    void centralEgressWithoutCreation() throws KitException {
        List<Egress> regions = twoRegionsWithEgress();
        Egress a = regions.getFirst();
        a.node().table().route(VIP, a.node().node());
        regions.forEach(region -> region.app()
                .vpc()
                .mainRouteTable()
                .route(VIP, region.node().gateway().id()));
        Run run = on(a.node(), REGIONS, "clients=10.0.0.0/15,10.16.0.0/15");
        run.restore();

        assertThat(run.ctx().warnings()).isNotEmpty().noneMatch(it -> it.contains("exclude-tables"));
        String text = WalkText.verdicts(verify(run, a.node()));
        assertThat(regions)
                .allSatisfy(region -> assertThat(text)
                        .containsOnlyOnce("first wrong: " + region.prod().id())
                        .containsOnlyOnce("--transit-gateway-route-table-id "
                                + region.prod().id()));
        assertThat(text.lines().filter(line -> line.contains("Next: "))).hasSize(2);
    }

    @Test
    @DisplayName(
            "centralized outbound routing with one table, as AWS draws it, verifies without a failure in the egress VPC")
    void centralEgressWithOneTable() throws KitException {
        SimTransitGateway gateway = world.region("ap-northeast-1").transitGateway("hub");
        Spoke nodes = Spoke.of(gateway, 1);
        Spoke app = Spoke.of(gateway, 2);
        gateway.defaultTable().route(ANY, egressVpc(gateway, 3, List.of(nodes, app)));

        for (Corner owner : List.of(node("a", nodes), node("b", nodes))) {
            assertServes(owner, List.of(app.client()), List.of());
            var walk = verify(on(owner), owner);
            assertThat(walk.isGood()).as(WalkText.verdicts(walk)).isTrue();
        }
    }

    /** All but dev share one table, and the NAT gateway returns all private addresses. dev has a table of its own. */
    private record SharedNat(Corner node, Spoke nodes, Spoke app, Spoke dev, SimTransitTable ofDev) {}

    private SharedNat sharedNat() {
        SimTransitGateway gateway = world.region("ap-northeast-1").transitGateway("hub");
        Spoke nodes = Spoke.of(gateway, 1);
        Spoke app = Spoke.of(gateway, 2);
        Spoke dev = Spoke.of(gateway, 4);
        TransitAttachmentId out = egressVpc(gateway, 3, "10.0.0.0/8");
        gateway.defaultTable().route(ANY, out);
        SimTransitTable ofDev = gateway.table("dev").associate(dev.attachment()).route(ANY, out);
        node("b", nodes);
        return new SharedNat(node("a", nodes), nodes, app, dev, ofDev);
    }

    @Test
    @DisplayName(
            "an isolated network gets no way to the VIP through a shared NAT gateway, and one blackhole lets the others in")
    void isolatedBehindSharedNat() throws KitException {
        SharedNat net = sharedNat();
        net.ofDev().blackhole(net.nodes().block()).blackhole(net.app().block());
        Run run = on(net.node(), CREATE);
        run.restore();

        assertThat(connects(net.dev().client(), net.node())).isFalse();
        assertThat(connects(net.nodes().client(), net.node())).isTrue();
        assertThat(problems(run))
                .singleElement()
                .asString()
                .contains("it would admit " + net.dev().vpc().id(), "add a blackhole");
        assertThat(WalkText.verdicts(verify(run, net.node())))
                .contains("add the blackhole first", blackhole(net.ofDev()));

        net.ofDev().blackhole(VIP);
        assertServes(net.node(), List.of(net.app().client()), List.of(net.dev().client()));
    }

    @Test
    @DisplayName("a network that reaches the node's own address through the NAT gateway holds no route back")
    void notIsolatedBehindSharedNat() throws KitException {
        SharedNat net = sharedNat();

        assertServes(net.node(), List.of(net.app().client(), net.dev().client()), List.of());
        assertThat(WalkText.verdicts(verify(on(net.node()), net.node()))).doesNotContain("EXPOSED");
    }

    @Test
    @DisplayName(
            "if an existing route lets an isolated network in through the NAT gateway, the plan and the walk report it")
    void exposedBySharedNat() throws KitException {
        SharedNat net = sharedNat();
        net.ofDev().blackhole(net.nodes().block());
        net.node().gateway().defaultTable().route(VIP, net.nodes().attachment());
        Run run = on(net.node(), CREATE);
        run.restore();

        assertThat(List.of(net.app().client(), net.dev().client())).allMatch(client -> connects(client, net.node()));
        assertThat(run.ctx().warnings())
                .singleElement()
                .asString()
                .contains("is reachable from " + net.dev().vpc().id());
        assertThat(WalkText.verdicts(verify(run, net.node())))
                .contains("EXPOSED from " + net.dev().vpc().id(), "leaves through nat-", blackhole(net.ofDev()));
    }

    private static String blackhole(SimTransitTable table) {
        return table.id() + " --destination-cidr-block " + VIP + " --blackhole";
    }

    @Test
    @DisplayName("the walk says that it has left out the egress VPC, unless clients are named")
    void clientsInEgressVpc() throws KitException {
        SimTransitGateway gateway = world.region("ap-northeast-1").transitGateway("hub");
        Spoke nodes = Spoke.of(gateway, 1);
        gateway.defaultTable().route(ANY, egressVpc(gateway, 3, List.of(nodes)));
        Corner owner = node("a", nodes);
        on(owner, CREATE).restore();

        assertThat(WalkText.verdicts(verify(on(owner), owner)))
                .containsPattern("The egress VPC vpc-\\w+ was not checked");
        assertThat(WalkJson.of(verify(on(owner), owner))).containsPattern("\"skippedEgressVpcs\":\\[\"vpc-\\w+\"]");
        assertThat(WalkText.verdicts(verify(on(owner, "clients=10.3.2.0/24"), owner)))
                .contains("LEAVES")
                .doesNotContain("The egress VPC");
    }

    @Test
    @DisplayName("in isolated VPCs, the office reaches the VIP, and the other VPCs stay out")
    void isolatedVpcs() throws KitException {
        SimTransitGateway gateway = world.region("ap-northeast-1").transitGateway("hub");
        TransitAttachmentId vpn = gateway.vpn(OFFICE).id();
        List<Spoke> spokes = List.of(Spoke.of(gateway, 1), Spoke.of(gateway, 2), Spoke.of(gateway, 3));
        SimTransitTable ofVpcs = gateway.table("vpcs").propagate(vpn);
        spokes.forEach(spoke -> ofVpcs.associate(spoke.attachment()));
        Client office = new Client.OnPremises("ap-northeast-1", vpn, "192.168.0.7");

        for (Corner owner : List.of(node("a", spokes.getFirst()), node("b", spokes.getFirst()))) {
            assertServes(
                    owner,
                    List.of(office),
                    List.of(spokes.get(1).client(), spokes.get(2).client()));
        }
    }

    @Test
    @DisplayName("in isolated VPCs with shared services, every VPC and the office reach a VIP among those services")
    void sharedServices() throws KitException {
        SimTransitGateway gateway = world.region("ap-northeast-1").transitGateway("hub");
        TransitAttachmentId vpn = gateway.vpn(OFFICE).id();
        Spoke shared = Spoke.of(gateway, 4);
        List<Spoke> spokes = List.of(Spoke.of(gateway, 1), Spoke.of(gateway, 2));
        SimTransitTable ofVpcs = gateway.table("vpcs").propagate(vpn).propagate(shared.attachment());
        spokes.forEach(spoke -> ofVpcs.associate(spoke.attachment()));
        Client office = new Client.OnPremises("ap-northeast-1", vpn, "192.168.0.7");

        for (Corner owner : List.of(node("a", shared), node("b", shared))) {
            assertServes(
                    owner, List.of(office, spokes.get(0).client(), spokes.get(1).client()), List.of());
            var walk = verify(on(owner), owner);
            assertThat(walk.isGood()).as(WalkText.verdicts(walk)).isTrue();
        }
    }

    /** A region of "Isolated VPCs": the VPCs use the table vpcs, and the office's VPN and the peering use the default table. */
    private record Isolated(Corner node, SimTransitTable ofVpcs, Spoke nodes, Spoke other, Client.OnPremises office) {}

    private Isolated isolated(String name, String region, int number) {
        SimTransitGateway gateway = world.region(region).transitGateway(name);
        TransitAttachmentId vpn = gateway.vpn(OFFICE).id();
        Spoke nodes = Spoke.of(gateway, number);
        Spoke other = Spoke.of(gateway, number + 1);
        SimTransitTable ofVpcs = gateway.table("vpcs").propagate(vpn).associate(other.attachment());
        return new Isolated(node(name, nodes), ofVpcs, nodes, other, new Client.OnPremises(region, vpn, "192.168.0.7"));
    }

    @Test
    @DisplayName(
            "in isolated VPCs of two regions, the office reaches the VIP by either VPN, and the other VPCs stay out")
    void isolatedVpcsInTwoRegions() throws KitException {
        Isolated a = isolated("a", "ap-northeast-1", 0);
        Isolated b = isolated("b", "ap-northeast-3", 16);
        TransitAttachmentId peering = a.node().gateway().peer(b.node().gateway());
        for (Isolated region : List.of(a, b)) {
            String ofPeer = (region.equals(a) ? b : a).nodes().block();
            region.node().gateway().defaultTable().route(ofPeer, peering);
            region.node()
                    .gateway()
                    .table("nodes")
                    .associate(region.nodes().attachment())
                    .propagate(region.office().attachment())
                    .route(ofPeer, peering);
        }

        for (Isolated owner : List.of(a, b, a)) {
            assertServes(
                    owner.node(),
                    List.of(
                            a.office(),
                            b.office(),
                            a.nodes().client(),
                            b.nodes().client()),
                    List.of(a.other().client(), b.other().client()),
                    REGIONS);
        }
    }

    @Test
    @DisplayName("with shared services in two regions, every VPC and the office follow a VIP among those services")
    void sharedServicesInTwoRegions() throws KitException {
        Isolated a = isolated("a", "ap-northeast-1", 0);
        Isolated b = isolated("b", "ap-northeast-3", 16);
        TransitAttachmentId peering = a.node().gateway().peer(b.node().gateway());
        for (Isolated region : List.of(a, b)) {
            Isolated peer = region.equals(a) ? b : a;
            region.ofVpcs()
                    .propagate(region.nodes().attachment())
                    .route(peer.nodes().block(), peering);
            region.node()
                    .gateway()
                    .defaultTable()
                    .route(peer.nodes().block(), peering)
                    .route(peer.other().block(), peering);
        }

        for (Isolated owner : List.of(a, b, a)) {
            assertServes(
                    owner.node(),
                    List.of(
                            a.office(),
                            b.office(),
                            a.other().client(),
                            b.other().client()),
                    List.of(),
                    REGIONS);
            var walk = verify(on(owner.node(), REGIONS), owner.node());
            assertThat(walk.isGood()).as(WalkText.verdicts(walk)).isTrue();
        }
    }

    private void assertServes(Corner owner, List<Client> clients, List<Client> isolated, String... parameters)
            throws KitException {
        Run run = on(
                owner, Stream.concat(Stream.of(CREATE), Stream.of(parameters)).toArray(String[]::new));
        run.restore();

        assertThat(clients).allMatch(client -> connects(client, owner));
        assertThat(isolated).noneMatch(client -> connects(client, owner));
        assertThat(run.ctx().warnings()).isEmpty();
        assertThat(problems(run)).isEmpty();
    }
}

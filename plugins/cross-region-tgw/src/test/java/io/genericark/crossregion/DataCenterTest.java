package io.genericark.crossregion;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.KitException;
import io.genericark.aws.vip.walk.WalkText;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.Client;
import io.genericark.crossregion.SampleNet.Corner;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A data center, and what the loss of a region does to its path to the VIP. */
@Tag("ci")
final class DataCenterTest extends KitOnSampleNet {
    private static final String CENTER = "192.168.0.0/16";
    private static final String ALLOW = "--add-allowed-prefixes-to-direct-connect-gateway";

    private SampleNet net;
    private ExternalAttachment intoA;

    @BeforeEach
    void build() {
        net = mesh().leadingToA(VIP);
        intoA = net.a.gateway().directConnect(List.of("10.10.0.0/16", VIP), CENTER);
        for (Corner corner : net.corners()) {
            corner.table().route(CENTER, corner.gateway().id());
            corner.vpc().securityGroup("nodes").allow(Traffic.tcp(80), CENTER).protect(corner.node());
        }
        net.c.transitTable().route(CENTER, net.peering("bc"));
    }

    private String verified() throws KitException {
        return WalkText.verdicts(verify(on(net.a), net.a));
    }

    private void assertLostWithA() throws KitException {
        String loss = "the loss of " + net.a.region().name() + " would cut off " + CENTER;
        assertThat(problems(on(net.b)))
                .singleElement()
                .asString()
                .startsWith(loss)
                .contains("on-premises-regions.md");
        assertThat(verified()).containsOnlyOnce(loss);
    }

    @Test
    @DisplayName(
            "behind one Direct Connect gateway for both regions it is lost with the first, and gets no command that AWS rejects")
    void oneGateway() throws KitException {
        net.b.gateway().sameDirectConnectAs(intoA, List.of("10.11.0.0/16"));

        assertThat(verified()).doesNotContain(ALLOW, "BLOCKED");
        assertLostWithA();
    }

    @Test
    @DisplayName("while the first region is unreadable, no prefix is proposed that its association may have")
    void oneGatewayWithoutFirstRegion() throws KitException {
        net.b.gateway().sameDirectConnectAs(intoA, List.of("10.11.0.0/16"));
        aws.sim().faults().add(Fault.on(net.a.region().name(), Fault.ANY).denied());

        assertThat(WalkText.verdicts(verify(on(net.b), net.b)))
                .containsPattern("unknown from .* by Direct Connect.*check again when that transit gateway can be read")
                .doesNotContain(ALLOW, "BLOCKED");
        Run run = on(net.b);
        assertThat(run.kit().deepPreflight(run.ctx()))
                .noneMatch(finding -> finding.next().contains("network ACL"));
    }

    @Test
    @DisplayName("a second gateway is no way around the first region while it is unknown who has its prefix")
    void secondGatewayUnknown() throws KitException {
        net.b.gateway().directConnect(List.of("10.11.0.0/16"), CENTER);
        aws.sim().faults().add(Fault.on(net.c.region().name(), Fault.ANY).denied());

        assertThat(verified())
                .containsPattern("unknown from .* by Direct Connect")
                .contains("the loss of " + net.a.region().name() + " would cut off " + CENTER);
    }

    @Test
    @DisplayName("the prefix of a shared gateway is advised for the owner's region, and a standby advises no other")
    void prefixForOwner() throws KitException {
        ExternalAttachment shared = net.a.gateway().directConnect(List.of("10.10.0.0/16"), "172.20.0.0/16");
        net.b.gateway().sameDirectConnectAs(shared, List.of("10.11.0.0/16"));

        for (Corner owner : List.of(net.b, net.a)) {
            Run run = on(owner);
            run.restore();

            assertThat(WalkText.verdicts(verify(run, owner)).lines().filter(line -> line.contains(ALLOW)))
                    .singleElement()
                    .asString()
                    .contains("--region " + owner.region().name());
        }
        assertThat(problems(on(net.b, "clients=172.20.0.0/16")))
                .anyMatch(problem -> problem.contains("not announced"))
                .noneMatch(problem -> problem.contains(ALLOW));
    }

    @Test
    @DisplayName("behind one gateway it is lost with the first region also while Direct Connect cannot be read")
    void oneUnreadableGateway() throws KitException {
        net.b.gateway().sameDirectConnectAs(intoA, List.of("10.11.0.0/16"));
        denyDirectConnect();

        String loss = "the loss of " + net.a.region().name() + " would cut off " + CENTER;
        assertThat(problems(on(net.b))).anyMatch(problem -> problem.startsWith(loss));
        assertThat(verified()).contains(loss);
    }

    @Test
    @DisplayName("a gateway for each region raises no alarm while Direct Connect cannot be read")
    void twoUnreadableGateways() throws KitException {
        net.b.gateway().directConnect(List.of("10.11.0.0/16", VIP), CENTER);
        net.c.transitTable().deleteRoute(CENTER);
        net.c.gateway().directConnect(List.of("10.12.0.0/16", VIP), CENTER);
        denyDirectConnect();

        assertThat(verified()).contains("unknown").doesNotContain("would cut off");
    }

    private void denyDirectConnect() {
        aws.sim()
                .faults()
                .add(Fault.on(Fault.ANY, "DescribeDirectConnectGatewayAssociations")
                        .denied());
    }

    @Test
    @DisplayName("if a shared gateway announces the VIP for neither region, only one association gets the command")
    void oneGatewayWithoutVip() throws KitException {
        ExternalAttachment shared = net.a.gateway().directConnect(List.of("10.10.0.0/16"), "172.20.0.0/16");
        net.b.gateway().sameDirectConnectAs(shared, List.of("10.11.0.0/16"));

        assertThat(verified()).containsOnlyOnce(ALLOW).contains("AWS allows that prefix for only one");
    }

    @Test
    @DisplayName("attached to one region only, it is lost with that region")
    void oneRegion() throws KitException {
        net.b.transitTable().route(CENTER, net.peering("ab"));

        assertLostWithA();
    }

    @Test
    @DisplayName(
            "a second gateway that does not announce the VIP is no way around the first region, and gets the command")
    void secondGatewayWithoutVip() throws KitException {
        net.b.gateway().directConnect(List.of("10.11.0.0/16"), CENTER);

        assertThat(verified()).containsOnlyOnce(ALLOW);
        assertLostWithA();
    }

    @Test
    @DisplayName("with a gateway for each region, either link reaches either node, and nothing is lost with a region")
    void gatewayForEachRegion() throws KitException {
        ExternalAttachment intoB = net.b.gateway().directConnect(List.of("10.11.0.0/16", VIP), CENTER);
        net.c.transitTable().deleteRoute(CENTER);
        net.c.gateway().directConnect(List.of("10.12.0.0/16", VIP), CENTER);
        List<Client> links = List.of(
                new Client.OnPremises(net.a.region().name(), intoA.id(), "192.168.0.7"),
                new Client.OnPremises(net.b.region().name(), intoB.id(), "192.168.0.7"));

        for (Corner owner : List.of(net.b, net.a)) {
            Run run = on(owner);
            run.restore();

            assertThat(links).allMatch(link -> connects(link, owner));
            assertThat(problems(run)).isEmpty();
            assertThat(verify(run, owner).isGood()).isTrue();
        }
        assertThat(verified()).doesNotContain("would cut off");
    }
}

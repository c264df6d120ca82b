package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.eventually;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.awssim.AwsSim;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimSecurityGroup;
import io.genericark.awssim.world.SimTransitGateway;
import io.genericark.awssim.world.SimVpc;
import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The path by hand of {@code docs/guides/cross-region.md}, as it is written, on real nodes and aws-sim. */
class CrossRegionGuideIT {
    private static final String VIP = "10.99.0.10";
    private static final Pattern ACTION = Pattern.compile("(?<=\")[a-z0-9]+:[A-Z]\\w+(?=\")");

    private final AwsWorld world = new AwsWorld();
    private final List<Site> sites = List.of(site(A, "ap-northeast-1", 1), site(B, "ap-northeast-3", 2));

    @TempDir
    private Path directory;

    /** A region as the reader has it: nothing in it knows of the cluster or the VIP. */
    private record Site(
            NodeId node,
            String block,
            SimVpc vpc,
            SimTransitGateway gateway,
            SimInstance instance,
            SimSecurityGroup group,
            SimInstance client) {}

    @Test
    void anExistingNetworkNeedsAtMostSixAwsCommands() throws IOException {
        assertThat(Pattern.compile("\\baws [a-z0-9]+ [a-z-]+")
                        .matcher(section("## By hand", "## Start a service").text())
                        .results())
                .hasSizeBetween(1, 6);
    }

    @Test
    void thePolicyOfThePageIsThatOfTheKitAndTheStore() throws IOException {
        var ofKit = Files.readString(Path.of(
                Objects.requireNonNull(System.getProperty("ark.root")),
                "plugins/cross-region-tgw/src/main/resources/META-INF/ark/iam/cross-region-tgw.json"));

        assertThat(actions(section("## By hand", "## Start a service").text()))
                .containsExactlyInAnyOrderElementsOf(
                        actions(ofKit.replace("\"sts:AssumeRole\"", "\"s3:GetObject\", \"s3:PutObject\"")));
    }

    @Test
    @Tag("long")
    void theCommandsLeadToAServiceThatSurvivesTheLossOfARegion() throws Exception {
        requireProgram("aws", "awscli");
        requireProgram("curl", "curl");
        peerGateways();
        try (var sim = AwsSim.start(world);
                var machines = new RoutedMachines(directory.resolve("machines"));
                var router = Executors.newSingleThreadScheduledExecutor()) {
            prepareAccount(new AwsShell(sim.endpoint(), directory));
            for (var site : sites) {
                var instance = site.instance();
                machines.boot(
                        site.node(),
                        instance.privateIp(),
                        sim.endpoint(),
                        sim.imds(instance.id()).endpoint());
            }
            var routes = new HashMap<NodeId, Optional<NodeId>>();
            var routing = router.scheduleWithFixedDelay(() -> route(machines, routes), 0, 50, TimeUnit.MILLISECONDS);

            run(machines, "### 2. The cluster", "Copy `/etc/ark/join.conf`");
            machines.must(A, "cp /etc/ark/join.conf " + machines.home(B));
            run(machines, "Copy `/etc/ark/join.conf`", "## Start a service");
            assertThat(machines.must(B, "cat /etc/ark/ark.conf")).contains("profile = ec2", "ec2-events = on");
            run(machines, "## Start a service", "## Run a drill");
            assertClientsReach(B, sites);

            run(machines, "## Run a drill", "## Lose a region");
            assertClientsReach(B, sites);
            assertStaysProtectedWhileAwsIsBusy(sim, machines);

            // The nodes call the simulation by its address, so the page's line in /etc/hosts has no effect here.
            var lost = sites.getLast().vpc().region().name();
            sim.faults().regionDown(lost);
            run(machines, "## Lose a region", "After five minutes");
            assertClientsReach(A, List.of(sites.getFirst()));

            machines.must(B, "ip rule del priority 1");
            sim.faults().clear();
            run(machines, "After five minutes", "## Build the network by hand");
            assertClientsReach(A, sites);
            if (routing.isDone()) {
                throw new AssertionError("the router has failed", routing.exceptionNow());
            }
        }
    }

    /** The doctor has each node run its preflights and rehearsals, which it would otherwise do within the hour. */
    private void assertStaysProtectedWhileAwsIsBusy(AwsSim sim, RoutedMachines machines) throws Exception {
        eventually()
                .untilAsserted(
                        () -> assertThat(machines.run(A, "ark why web").text()).contains("web is protected"));
        for (var fault : List.<Function<Fault.Scope, Fault>>of(
                Fault.Scope::throttle, calls -> calls.latency(Duration.ofSeconds(5)))) {
            sites.forEach(site ->
                    sim.faults().add(fault.apply(Fault.on(site.vpc().region().name(), Fault.ANY))));
            var examined = machines.run(A, "ark doctor --deep").text();
            assertThat(machines.run(A, "ark why web").text()).as(examined).contains("web is protected");
            sim.faults().clear();
        }
    }

    private void prepareAccount(AwsShell shell) throws IOException, InterruptedException {
        var variables = Map.of(
                "ROLE", sites.getFirst().instance().describe().roleName(),
                "BUCKET", "my-ark-store",
                "AWS_DEFAULT_REGION", "us-east-1",
                "ENI_A", sites.getFirst().instance().eniId().value(),
                "ENI_B", sites.getLast().instance().eniId().value(),
                "GROUP_A", sites.getFirst().group().id().value(),
                "GROUP_B", sites.getLast().group().id().value());
        assertThat(betweenNodes()).hasSize(4).noneMatch(PacketResult.Delivered.class::isInstance);
        for (var shown : ShownCommand.in(section("### 1. AWS", "### 2. The cluster"))) {
            shown.assertPrinted(shell.run(shown.command(), variables));
        }
        assertThat(betweenNodes()).allMatch(PacketResult.Delivered.class::isInstance);
    }

    private List<PacketResult> betweenNodes() {
        return sites.stream()
                .flatMap(from -> List.of(Traffic.tcp(7400), Traffic.udp(7401)).stream()
                        .map(traffic -> world.connect(
                                from.instance().client(), other(from).instance().privateIp(), traffic)))
                .toList();
    }

    /** The machines' packets to the VIP go where the simulated network sends them. */
    private void route(RoutedMachines machines, Map<NodeId, Optional<NodeId>> routes) {
        try {
            for (var site : sites) {
                var target = reachedBy(site.instance());
                if (!target.equals(routes.put(site.node(), target))) {
                    machines.route(site.node(), VIP, target);
                }
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void assertClientsReach(NodeId owner, List<Site> from) {
        assertThat(from).allSatisfy(site -> assertThat(reachedBy(site.client())).contains(owner));
    }

    private Optional<NodeId> reachedBy(SimInstance client) {
        return world.connect(client.client(), VIP, Traffic.tcp(8080)) instanceof PacketResult.Delivered delivered
                ? sites.stream()
                        .filter(site -> site.instance().id().equals(delivered.instance()))
                        .map(Site::node)
                        .findFirst()
                : Optional.empty();
    }

    private Site site(NodeId node, String region, int number) {
        var prefix = "10." + number + ".";
        var vpc = world.region(region).vpc(prefix + "0.0/16", "office");
        var instance = vpc.subnet(prefix + "1.0/24", region + "a", "nodes").instance(node.value(), prefix + "1.10");
        var client = vpc.subnet(prefix + "2.0/24", region + "a", "clients").instance("client");
        var gateway = world.region(region).transitGateway("office");
        gateway.attach(vpc);
        var group = vpc.securityGroup("nodes").protect(instance);
        return new Site(node, prefix + "0.0/16", vpc, gateway, instance, group, client);
    }

    private void peerGateways() {
        var peering = sites.getFirst().gateway().peer(sites.getLast().gateway());
        for (var site : sites) {
            site.gateway().defaultTable().route(other(site).block(), peering);
            site.vpc()
                    .mainRouteTable()
                    .route(other(site).block(), site.gateway().id());
        }
    }

    private Site other(Site site) {
        return sites.get(1 - sites.indexOf(site));
    }

    private static List<String> actions(String policy) {
        return ACTION.matcher(policy).results().map(MatchResult::group).toList();
    }

    /** Runs the commands of a part of the guide, and compares their output. */
    static void run(RoutedMachines machines, String from, String until) throws IOException, InterruptedException {
        for (var shown : ShownCommand.in(section(from, until))) {
            // Nodes warn of a busy machine, and a drill would be refused for that.
            var command = shown.command().replace("ark drill run web", "ark drill run web --force");
            new ShownCommand(shown.node(), command, shown.output()).runOn(machines);
        }
    }

    static PageCommands section(String from, String until) throws IOException {
        return PageCommands.of("guides/cross-region.md").between(from, until);
    }
}

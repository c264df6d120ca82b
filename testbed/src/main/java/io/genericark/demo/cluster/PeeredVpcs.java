package io.genericark.demo.cluster;

import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Client;
import io.genericark.awssim.world.PacketResult;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimRegion;
import io.genericark.awssim.world.SimSecurityGroup;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVpc;
import io.genericark.awssim.world.operations.ResolverOperations;
import io.genericark.awssim.world.route53.HostedZone;
import io.genericark.awssim.world.route53.RecordSet;
import io.genericark.core.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Two regions with a VPC each, as {@code docs/guides/peered-regions.md} describes them: the nodes in turn, a client in each VPC, and a data center
 * with a VPN to each. Thread-safe.
 */
public final class PeeredVpcs {
    private static final String DATA_CENTER = "192.168.0.0/16";
    private static final Traffic SERVICE = Traffic.tcp(8080);
    private static final Traffic DNS = Traffic.udp(53);

    private final AwsWorld world;
    private final List<Side> sides;
    private final Instances instances;

    /** One of the two VPCs, with a subnet in each of two zones. */
    private record Side(
            SimVpc vpc,
            String block,
            List<SimSubnet> subnets,
            SimSecurityGroup nodes,
            SimSecurityGroup dns,
            Client client,
            Client dataCenter) {

        static Side in(SimRegion region, int number) {
            var block = "10." + number + ".0.0/16";
            var vpc = region.vpc(block, "demo");
            var subnets = List.of(
                    vpc.subnet("10." + number + ".1.0/24", region.name() + "a"),
                    vpc.subnet("10." + number + ".2.0/24", region.name() + "c"));
            var gateway = region.transitGateway("data-center");
            gateway.attach(vpc);
            vpc.mainRouteTable().route(DATA_CENTER, gateway.id());
            return new Side(
                    vpc,
                    block,
                    subnets,
                    vpc.securityGroup("nodes"),
                    vpc.securityGroup("dns"),
                    subnets.getLast().instance("client").client(),
                    new Client.OnPremises(
                            region.name(), gateway.vpn(DATA_CENTER).id(), "192.168.10.5"));
        }

        String region() {
            return vpc.region().name();
        }

        HostedZone.Vpc forRoute53() {
            return new HostedZone.Vpc(region(), vpc.id().value());
        }
    }

    /** Builds what is there before the page begins: no peering, no zone, no resolver endpoint. */
    public PeeredVpcs(AwsWorld world, List<NodeId> nodes) {
        this.world = world;
        sides = List.of(Side.in(world.region(OneVpc.REGION), 1), Side.in(world.region("ap-northeast-3"), 2));
        var made = new LinkedHashMap<NodeId, SimInstance>();
        for (var node : nodes) {
            var side = sides.get(made.size() % sides.size());
            var instance = side.subnets().getFirst().instance(node.value());
            side.nodes().protect(instance);
            made.put(node, instance);
        }
        instances = new Instances(made);
    }

    /** Does what the page's {@code aws} commands do. */
    PeeredVpcs complete() {
        var first = sides.getFirst();
        var second = sides.getLast();
        var peering = first.vpc().peer(second.vpc());
        first.vpc().mainRouteTable().route(second.block(), peering);
        second.vpc().mainRouteTable().route(first.block(), peering);
        world.changeDns(dns -> dns.associate(
                dns.create("example.com", "demo", Optional.of(first.forRoute53()))
                        .id(),
                second.forRoute53()));
        for (var side : sides) {
            List.of(first.block(), second.block(), DATA_CENTER)
                    .forEach(block -> side.nodes().allow(SERVICE, block));
            side.dns().allow(DNS, DATA_CENTER);
            var addresses = side.subnets().stream()
                    .map(subnet -> new ResolverOperations.Address(subnet.id(), null))
                    .toList();
            world.change(
                    side.region(),
                    r -> r.resolvers().create("demo", List.of(side.dns().id()), addresses));
        }
        return this;
    }

    /** What the shell variables of the page stand for. */
    public Map<String, String> variables() {
        var variables = new TreeMap<String, String>();
        for (var side : sides) {
            var suffix = side.equals(sides.getFirst()) ? "_A" : "_B";
            variables.put("REGION" + suffix, side.region());
            variables.put("VPC" + suffix, side.vpc().id().value());
            variables.put("TABLE" + suffix, side.vpc().mainRouteTable().id().value());
            variables.put("GROUP" + suffix, side.nodes().id().value());
            variables.put("DNS_GROUP" + suffix, side.dns().id().value());
            variables.put(
                    "SUBNET" + suffix + "1", side.subnets().getFirst().id().value());
            variables.put("SUBNET" + suffix + "2", side.subnets().getLast().id().value());
        }
        return variables;
    }

    /** The simulated instance that the node takes for its own. */
    public SimInstance instance(NodeId node) {
        return instances.of(node);
    }

    /** The record as the data center gets it: from the first resolver endpoint that it reaches. */
    Optional<RecordSet> lookUpFromDataCenter(String name) {
        return sides.stream().flatMap(side -> askEndpoint(side, name).stream()).findFirst();
    }

    private Optional<RecordSet> askEndpoint(Side side, String name) {
        List<String> servers = world.read(
                side.region(),
                r -> r.resolverEndpoints().all().stream()
                        .flatMap(endpoint -> endpoint.interfaces().stream())
                        .map(eni -> r.interfaces().get(eni).primaryIp())
                        .toList());
        return servers.stream()
                        .anyMatch(server ->
                                world.connect(side.dataCenter(), server, DNS) instanceof PacketResult.AtResolver)
                ? lookUp(side, name)
                : Optional.empty();
    }

    private Optional<RecordSet> lookUp(Side side, String name) {
        return world.readDns(dns -> dns.resolve(side.vpc().id(), name, "A"));
    }

    /** The node at this address, for the data center: a peering does not forward its packets, so they take the VPN of that region. */
    Optional<NodeId> reachedFromDataCenter(String address) {
        return sides.stream()
                .flatMap(side -> reached(side.dataCenter(), address).stream())
                .findFirst();
    }

    private Optional<NodeId> reached(Client client, String address) {
        return instances.nodeAt(world.connect(client, address, SERVICE));
    }

    /** The clients that do not get to this node by the name. The data center asks the endpoint of each region. */
    public List<String> astray(NodeId owner) {
        var astray = new ArrayList<String>();
        for (var side : sides) {
            var inVpc = lookUp(side, OneVpc.NAME)
                    .flatMap(record -> reached(side.client(), record.values().getFirst()));
            if (!inVpc.equals(Optional.of(owner))) {
                astray.add("clients in " + side.region());
            }
            var outside = askEndpoint(side, OneVpc.NAME)
                    .flatMap(record -> reachedFromDataCenter(record.values().getFirst()));
            if (!outside.equals(Optional.of(owner))) {
                astray.add("clients in the data center that ask " + side.region());
            }
        }
        return astray;
    }
}

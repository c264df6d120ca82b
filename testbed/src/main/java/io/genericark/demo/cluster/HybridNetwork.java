package io.genericark.demo.cluster;

import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Client;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimRegion;
import io.genericark.awssim.world.SimSecurityGroup;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimTransitGateway;
import io.genericark.awssim.world.SimVpc;
import io.genericark.core.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One region with a transit gateway, as {@code docs/guides/on-premises.md} draws it: a VPC with the nodes, a VPC with clients, a data center
 * behind Direct Connect and a branch office behind a VPN. Thread-safe.
 */
public final class HybridNetwork {
    public static final String DATA_CENTER = "192.168.0.0/16";
    public static final String BRANCH = "172.16.0.0/20";
    public static final String OTHER_VPC = "10.2.0.0/16";

    private static final String VIP = AwsPlace.VIP + "/32";
    private static final String NODES_VPC = "10.1.0.0/16";
    private static final List<String> ZONES = List.of(OneVpc.REGION + "a", OneVpc.REGION + "c");
    private static final Traffic SERVICE = Traffic.tcp(8080);

    private final SimRegion region;
    private final SimVpc vpc;
    private final SimVpc otherVpc;
    private final SimTransitGateway gateway;
    private final TransitAttachmentId attachment;
    private final ExternalAttachment directConnect;
    private final SimSecurityGroup group;
    private final Map<NodeId, SimInstance> instances = new LinkedHashMap<>();
    private final Map<String, Client> clients = new LinkedHashMap<>();

    /** Builds what is there before the page begins: nothing leads to the VIP yet. */
    public HybridNetwork(AwsWorld world, List<NodeId> nodes) {
        region = world.region(OneVpc.REGION);
        gateway = region.transitGateway("hub");
        vpc = region.vpc(NODES_VPC, "nodes");
        group = vpc.securityGroup("nodes");
        for (var node : nodes) {
            var number = instances.size();
            var subnet = vpc.subnet("10.1." + (number + 1) + ".0/24", ZONES.get(number % ZONES.size()), node.value());
            var instance = subnet.instance(node.value());
            group.protect(instance);
            instances.put(node, instance);
        }
        attachment = gateway.attach(
                vpc, vpc.subnet("10.1.201.0/28", ZONES.getFirst()), vpc.subnet("10.1.202.0/28", ZONES.getLast()));
        otherVpc = region.vpc(OTHER_VPC, "clients");
        var client = otherVpc.subnet("10.2.1.0/24", ZONES.getFirst(), "clients").instance("client");
        gateway.attach(otherVpc);
        directConnect = gateway.directConnect(List.of(NODES_VPC, OTHER_VPC), DATA_CENTER);
        clients.put(DATA_CENTER, new Client.OnPremises(region.name(), directConnect.id(), "192.168.10.5"));
        clients.put(
                BRANCH, new Client.OnPremises(region.name(), gateway.vpn(BRANCH).id(), "172.16.1.5"));
        clients.put(OTHER_VPC, client.client());
    }

    /** Does what the page's {@code aws} commands do. The VIP leads to the last node, so that the first restore has something to do. */
    HybridNetwork complete() {
        instances.forEach(Site::prepare);
        vpc.mainRouteTable().route(VIP, List.copyOf(instances.values()).getLast());
        gateway.defaultTable().route(VIP, attachment);
        otherVpc.mainRouteTable().route(VIP, gateway.id());
        for (var block : clients.keySet()) {
            vpc.mainRouteTable().route(block, gateway.id());
            group.allow(SERVICE, block);
        }
        allowedPrefixes(List.of(Cidr.of(VIP)), List.of());
        return this;
    }

    /** What the shell variables of the page stand for. */
    public Map<String, String> variables() {
        var variables = new TreeMap<>(Map.of(
                "AWS_DEFAULT_REGION", region.name(),
                "TGW", gateway.id().value(),
                "TGW_TABLE", gateway.defaultTable().id().value(),
                "ATTACHMENT", attachment.value(),
                "NODE_TABLE", vpc.mainRouteTable().id().value(),
                "CLIENT_TABLE", otherVpc.mainRouteTable().id().value(),
                "GROUP", group.id().value()));
        instances.forEach((node, instance) -> variables.put(
                "ENI_" + node.value().replace("node-", "").toUpperCase(Locale.ROOT),
                instance.eniId().value()));
        return variables;
    }

    /** Each network of clients loses something else: the allowed prefix, the return route, the rule of the security group. */
    public void damage() {
        allowedPrefixes(List.of(), List.of(Cidr.of(VIP)));
        vpc.mainRouteTable().deleteRoute(BRANCH);
        var rule = new SecurityGroup.Rule(Direction.INGRESS, SERVICE, Cidr.of(OTHER_VPC));
        region.world().change(region.name(), r -> r.security().revoke(group.id(), rule));
    }

    private void allowedPrefixes(List<Cidr> added, List<Cidr> removed) {
        region.world().change(region.name(), r -> r.externals().allow(directConnect.id(), added, removed));
    }

    /** The subnet of a node. */
    public SimSubnet subnet(NodeId node) {
        return region.subnet(instance(node).describe().subnet());
    }

    SimInstance instance(NodeId node) {
        return new Instances(instances).of(node);
    }

    /** The node that a client in this network can connect to now, by the VIP. */
    Optional<NodeId> reachedFrom(String network) {
        return new Instances(instances)
                .nodeAt(region.world().connect(Objects.requireNonNull(clients.get(network)), AwsPlace.VIP, SERVICE));
    }

    /** The networks whose clients cannot connect to this node by the VIP. */
    public List<String> astray(NodeId owner) {
        return clients.keySet().stream()
                .filter(network -> !reachedFrom(network).equals(Optional.of(owner)))
                .toList();
    }
}

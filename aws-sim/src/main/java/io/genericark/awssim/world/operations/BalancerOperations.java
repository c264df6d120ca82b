package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.elb.GroupAttributes;
import io.genericark.awssim.world.elb.HealthCheck;
import io.genericark.awssim.world.elb.LoadBalancer;
import io.genericark.awssim.world.elb.LoadBalancer.Listener;
import io.genericark.awssim.world.elb.TargetGroup;
import io.genericark.awssim.world.elb.TargetGroup.TargetType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Load balancers, their listeners and target groups, with the checks that Elastic Load Balancing makes. */
public final class BalancerOperations {
    private static final String PREFIX = "arn:aws:elasticloadbalancing:";

    /** The protocols of target groups that a listener of each protocol can forward to. */
    private static final Map<String, Set<String>> GROUPS_OF_LISTENER = Map.of(
            "TCP", Set.of("TCP", "TCP_UDP"),
            "TLS", Set.of("TCP", "TLS"),
            "UDP", Set.of("UDP", "TCP_UDP"),
            "TCP_UDP", Set.of("TCP_UDP"));

    private final Region region;
    private final Map<String, LoadBalancer> balancers;
    private final Map<String, TargetGroup> groups;

    public BalancerOperations(Region region, Map<String, LoadBalancer> balancers, Map<String, TargetGroup> groups) {
        this.region = region;
        this.balancers = balancers;
        this.groups = groups;
    }

    public List<LoadBalancer> loadBalancers() {
        return List.copyOf(balancers.values());
    }

    public List<TargetGroup> targetGroups() {
        return List.copyOf(groups.values());
    }

    public LoadBalancer loadBalancer(String arn) {
        LoadBalancer balancer = balancers.get(arn);
        if (balancer == null) {
            requireArn(arn, "loadbalancer", "load balancer");
            throw AwsError.badRequest("LoadBalancerNotFound", "Load balancer '" + arn + "' not found");
        }
        return balancer;
    }

    public TargetGroup targetGroup(String arn) {
        TargetGroup group = groups.get(arn);
        if (group == null) {
            requireArn(arn, "targetgroup", "target group");
            throw AwsError.badRequest("TargetGroupNotFound", "Target groups '" + arn + "' not found");
        }
        return group;
    }

    private static void requireName(String name, String noun) {
        if (!name.matches("[A-Za-z0-9]([A-Za-z0-9-]{0,30}[A-Za-z0-9])?")) {
            throw AwsError.badRequest(
                    "ValidationError",
                    noun + " name '" + name + "' must have 1 to 32 letters, digits and hyphens, with no hyphen at"
                            + " either end");
        }
    }

    private static void requireArn(String arn, String type, String noun) {
        if (!arn.matches("arn:[^:]+:elasticloadbalancing:[^:]+:[0-9]{12}:" + type + "/.+")) {
            throw AwsError.badRequest("ValidationError", "'" + arn + "' is not a valid " + noun + " ARN");
        }
    }

    /** Idempotent: the same settings again give the existing one. */
    public LoadBalancer create(String name, String scheme, List<String> subnetIds) {
        Optional<LoadBalancer> before =
                balancers.values().stream().filter(it -> it.name().equals(name)).findFirst();
        if (before.isPresent() && before.get().isSame(scheme, subnetIds)) {
            return before.get();
        }
        requireName(name, "Load balancer");
        if (name.startsWith("internal-")) {
            throw AwsError.badRequest(
                    "ValidationError", "Load balancer name '" + name + "' cannot begin with 'internal-'");
        }
        if (before.isPresent()) {
            throw AwsError.badRequest(
                    "DuplicateLoadBalancerName", "A load balancer with the name '" + name + "' already exists");
        }
        List<Subnet> subnets = subnetIds.stream().map(this::subnet).toList();
        if (subnets.stream().map(Subnet::vpc).distinct().count() != 1
                || subnets.stream().map(Subnet::zone).distinct().count() != subnets.size()) {
            throw AwsError.badRequest(
                    "InvalidConfigurationRequest",
                    "A load balancer needs subnets of one VPC, each in another Availability Zone");
        }
        return put(new LoadBalancer(
                arn("loadbalancer/net/" + name),
                name,
                scheme,
                subnets.getFirst().vpc(),
                subnets.stream().map(Subnet::id).toList(),
                region.clock().instant(),
                List.of(),
                LoadBalancer.NEW));
    }

    /** Changes attributes, by their keys; the others stay. */
    public LoadBalancer modify(String arn, Map<String, String> attributes) {
        LoadBalancer balancer = loadBalancer(arn);
        for (String key : attributes.keySet()) {
            if (!balancer.attributes().containsKey(key)) {
                throw AwsError.badRequest(
                        "ValidationError", "Load balancer attribute key '" + key + "' is not recognized");
            }
        }
        return put(balancer.with(attributes));
    }

    public void deleteLoadBalancer(String arn) {
        LoadBalancer balancer = balancers.get(arn);
        if (balancer != null && balancer.isProtected()) {
            throw AwsError.badRequest(
                    "OperationNotPermitted",
                    "Load balancer '" + arn + "' cannot be deleted because deletion protection is enabled");
        }
        balancers.remove(arn);
    }

    /** Idempotent: the same settings again give the existing one. */
    public Listener listen(String balancerArn, String protocol, int port, String groupArn) {
        LoadBalancer balancer = loadBalancer(balancerArn);
        TargetGroup group = targetGroup(groupArn);
        Optional<Listener> same = balancer.listeners().stream()
                .filter(it -> it.isSame(protocol, port, groupArn))
                .findFirst();
        if (same.isPresent()) {
            return same.get();
        }
        if (balancer.listeners().stream().anyMatch(it -> it.port() == port)) {
            throw AwsError.badRequest(
                    "DuplicateListener",
                    "A listener already exists on this port for this load balancer '" + balancerArn + "'");
        }
        if (!group.vpc().equals(balancer.vpc())) {
            throw AwsError.badRequest(
                    "InvalidConfigurationRequest",
                    "The target group '" + groupArn + "' is not in the VPC of the load balancer");
        }
        checkProtocols(protocol, group);
        if (balancerOf(groupArn).filter(it -> !it.arn().equals(balancerArn)).isPresent()) {
            throw AwsError.badRequest(
                    "TargetGroupAssociationLimit",
                    "The following target groups cannot be associated with more than one load balancer: " + groupArn);
        }
        String path = balancerArn.substring(balancerArn.indexOf(":loadbalancer/") + ":loadbalancer/".length());
        Listener listener = new Listener(arn("listener/" + path), protocol, port, groupArn);
        put(balancer.with(listener));
        return listener;
    }

    private static void checkProtocols(String protocol, TargetGroup group) {
        Set<String> fitting = GROUPS_OF_LISTENER.get(protocol);
        if (fitting == null) {
            throw AwsError.badRequest(
                    "ValidationError", "Listener protocol '" + protocol + "' must be one of 'TLS, TCP, TCP_UDP, UDP'");
        }
        if (!fitting.contains(group.protocol())) {
            throw AwsError.badRequest(
                    "IncompatibleProtocols",
                    "The listener and its associated target group '" + group.arn() + "' have incompatible protocols");
        }
    }

    public void deleteListener(String arn) {
        put(listening(arn).without(arn));
    }

    /** The load balancer of this listener, or AWS's error. */
    public LoadBalancer listening(String listenerArn) {
        return balancers.values().stream()
                .filter(balancer ->
                        balancer.listeners().stream().anyMatch(it -> it.arn().equals(listenerArn)))
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "ListenerNotFound", "One or more listeners not found: '" + listenerArn + "'"));
    }

    /** Idempotent: the same settings again give the existing one. */
    public TargetGroup createGroup(
            String name, String protocol, int port, VpcId vpc, TargetType type, HealthCheck check) {
        Optional<TargetGroup> before =
                groups.values().stream().filter(it -> it.name().equals(name)).findFirst();
        if (before.isPresent() && before.get().isSame(protocol, port, vpc, type, check)) {
            return before.get();
        }
        if (before.isPresent()) {
            throw AwsError.badRequest(
                    "DuplicateTargetGroupName", "A target group with the same name '" + name + "' exists");
        }
        requireName(name, "Target group");
        if (region.vpcs().find(vpc).isEmpty()) {
            throw AwsError.badRequest("ValidationError", "The VPC ID '" + vpc + "' is not found");
        }
        GroupAttributes attributes = GroupAttributes.of(protocol, type);
        return put(new TargetGroup(
                arn("targetgroup/" + name), name, protocol, port, vpc, type, check, attributes, List.of()));
    }

    public TargetGroup modify(String arn, HealthCheck check) {
        return put(targetGroup(arn).with(check));
    }

    /** Changes attributes, by their keys; the others stay. */
    public TargetGroup modifyGroup(String arn, Map<String, String> attributes) {
        TargetGroup group = targetGroup(arn);
        return put(group.with(group.attributes().with(attributes)));
    }

    public void deleteGroup(String arn) {
        if (balancerOf(arn).isPresent()) {
            throw AwsError.badRequest(
                    "ResourceInUse", "Target group '" + arn + "' is currently in use by a listener or a rule");
        }
        groups.remove(arn);
    }

    /** The load balancer that hands something to this group. */
    public Optional<LoadBalancer> balancerOf(String groupArn) {
        return balancers.values().stream().filter(it -> it.uses(groupArn)).findFirst();
    }

    TargetGroup put(TargetGroup group) {
        groups.put(group.arn(), group);
        return group;
    }

    private LoadBalancer put(LoadBalancer balancer) {
        balancers.put(balancer.arn(), balancer);
        return balancer;
    }

    private Subnet subnet(String id) {
        return region.subnets()
                .find(new SubnetId(id))
                .orElseThrow(() -> AwsError.badRequest("SubnetNotFound", "The subnet ID '" + id + "' does not exist"));
    }

    private String arn(String path) {
        return PREFIX + region.name() + ":" + AwsWorld.ACCOUNT + ":" + path + "/"
                + region.newIds().nextHex();
    }
}

package io.genericark.awssim.world;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.ElasticIp;
import io.genericark.awssim.model.ExternalAttachment;
import io.genericark.awssim.model.FirewallEndpoint;
import io.genericark.awssim.model.Gateway;
import io.genericark.awssim.model.IdSource;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.PrefixList;
import io.genericark.awssim.model.ResolverEndpoint;
import io.genericark.awssim.model.Resource;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.AllocationId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.GatewayId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.NetworkAclId;
import io.genericark.awssim.model.ResourceId.PrefixListId;
import io.genericark.awssim.model.ResourceId.ResolverEndpointId;
import io.genericark.awssim.model.ResourceId.RouteTableId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.TransitAttachmentId;
import io.genericark.awssim.model.ResourceId.TransitGatewayId;
import io.genericark.awssim.model.ResourceId.TransitTableId;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.TransitGateway;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.model.Vpc;
import io.genericark.awssim.model.VpcAttachment;
import io.genericark.awssim.world.elb.LoadBalancer;
import io.genericark.awssim.world.elb.TargetGroup;
import io.genericark.awssim.world.operations.AddressOperations;
import io.genericark.awssim.world.operations.AttachmentOperations;
import io.genericark.awssim.world.operations.BalancerOperations;
import io.genericark.awssim.world.operations.ExternalOperations;
import io.genericark.awssim.world.operations.GatewayOperations;
import io.genericark.awssim.world.operations.InstanceOperations;
import io.genericark.awssim.world.operations.InterfaceOperations;
import io.genericark.awssim.world.operations.NetworkAclOperations;
import io.genericark.awssim.world.operations.PeeringOperations;
import io.genericark.awssim.world.operations.PrefixListOperations;
import io.genericark.awssim.world.operations.PrivateIps;
import io.genericark.awssim.world.operations.ResolverOperations;
import io.genericark.awssim.world.operations.RouteOperations;
import io.genericark.awssim.world.operations.RouteTableOperations;
import io.genericark.awssim.world.operations.SecurityGroupOperations;
import io.genericark.awssim.world.operations.TargetOperations;
import io.genericark.awssim.world.operations.TransitOperations;
import io.genericark.awssim.world.operations.TransitReferenceOperations;
import io.genericark.awssim.world.operations.TransitRouteOperations;
import io.genericark.awssim.world.operations.VolumeOperations;
import io.genericark.awssim.world.operations.VpcOperations;
import io.genericark.awssim.world.operations.VpcPeeringOperations;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that one AWS region holds, as a draft: {@link AwsWorld#change} hands a private copy to its caller and
 * keeps it only when the caller returns normally. So an operation that throws half way, or a dry run, leaves no trace.
 * Not thread-safe; valid only inside that call.
 */
public final class Region {
    private final String name;
    private final IdSource ids;
    private final InstantSource clock;
    private final Resources<VpcId, Vpc> vpcs;
    private final Resources<SubnetId, Subnet> subnets;
    private final Resources<RouteTableId, RouteTable> routeTables;
    private final Resources<GatewayId, Gateway> gateways;
    private final Resources<EniId, NetworkInterface> interfaces;
    private final Resources<InstanceId, Instance> instances;
    private final Resources<VolumeId, Volume> volumes;
    private final Resources<AllocationId, ElasticIp> elasticIps;
    private final Resources<PrefixListId, PrefixList> prefixLists;
    private final Resources<TransitGatewayId, TransitGateway> transitGateways;
    private final Resources<TransitTableId, TransitTable> transitTables;
    private final Resources<TransitAttachmentId, VpcAttachment> vpcAttachments;
    private final Resources<TransitAttachmentId, ExternalAttachment> externalAttachments;
    private final Resources<SecurityGroupId, SecurityGroup> securityGroups;
    private final Resources<NetworkAclId, NetworkAcl> networkAcls;
    private final Resources<ResolverEndpointId, ResolverEndpoint> resolverEndpoints;
    private final Resources<ResourceId.FirewallEndpointId, FirewallEndpoint> firewalls;
    private final Backbone backbone;
    private final Function<String, Optional<Region>> others;
    private final Ownership ownership;
    private final Map<String, LoadBalancer> loadBalancers;
    private final Map<String, TargetGroup> targetGroups;

    Region(String name, IdSource ids, InstantSource clock) {
        this.name = name;
        this.ids = ids;
        this.clock = clock;
        this.vpcs = new Resources<>("InvalidVpcID.NotFound", "vpc", Vpc::withTags);
        this.subnets = new Resources<>("InvalidSubnetID.NotFound", "subnet", Subnet::withTags);
        this.routeTables = new Resources<>("InvalidRouteTableID.NotFound", "routeTable", RouteTable::withTags);
        this.gateways = new Resources<>("InvalidInternetGatewayID.NotFound", "internetGateway", Gateway::withTags);
        this.interfaces =
                new Resources<>("InvalidNetworkInterfaceID.NotFound", "networkInterface", NetworkInterface::withTags);
        this.instances = new Resources<>("InvalidInstanceID.NotFound", "instance", Instance::withTags);
        this.volumes = new Resources<>("InvalidVolume.NotFound", "volume", Volume::withTags);
        this.elasticIps = new Resources<>("InvalidAllocationID.NotFound", "allocation", ElasticIp::withTags);
        this.prefixLists = new Resources<>("InvalidPrefixListID.NotFound", "prefixList", PrefixList::withTags);
        this.transitGateways =
                new Resources<>("InvalidTransitGatewayID.NotFound", "transitGateway", TransitGateway::withTags);
        this.transitTables =
                new Resources<>("InvalidRouteTableID.NotFound", "transitGatewayRouteTable", TransitTable::withTags);
        this.vpcAttachments = new Resources<>(
                "InvalidTransitGatewayAttachmentID.NotFound", "transitGatewayAttachment", VpcAttachment::withTags);
        this.externalAttachments = new Resources<>(
                "InvalidTransitGatewayAttachmentID.NotFound", "transitGatewayAttachment", ExternalAttachment::withTags);
        this.securityGroups = new Resources<>("InvalidGroup.NotFound", "security group", SecurityGroup::withTags);
        this.networkAcls = new Resources<>("InvalidNetworkAclID.NotFound", "networkAcl", NetworkAcl::withTags);
        this.resolverEndpoints =
                new Resources<>("ResourceNotFoundException", "resolver endpoint", ResolverEndpoint::withTags);
        this.firewalls = new Resources<>("InvalidVpcEndpointId.NotFound", "VPC endpoint", FirewallEndpoint::withTags);
        this.backbone = new Backbone(Duration.ZERO);
        this.others = other -> Optional.empty();
        this.ownership = new Ownership(this);
        this.loadBalancers = new LinkedHashMap<>();
        this.targetGroups = new LinkedHashMap<>();
    }

    private Region(Region original, Backbone backbone, Function<String, Optional<Region>> others) {
        this.name = original.name;
        this.ids = original.ids;
        this.clock = original.clock;
        this.vpcs = original.vpcs.copy();
        this.subnets = original.subnets.copy();
        this.routeTables = original.routeTables.copy();
        this.gateways = original.gateways.copy();
        this.interfaces = original.interfaces.copy();
        this.instances = original.instances.copy();
        this.volumes = original.volumes.copy();
        this.elasticIps = original.elasticIps.copy();
        this.prefixLists = original.prefixLists.copy();
        this.transitGateways = original.transitGateways.copy();
        this.transitTables = original.transitTables.copy();
        this.vpcAttachments = original.vpcAttachments.copy();
        this.externalAttachments = original.externalAttachments.copy();
        this.securityGroups = original.securityGroups.copy();
        this.networkAcls = original.networkAcls.copy();
        this.resolverEndpoints = original.resolverEndpoints.copy();
        this.firewalls = original.firewalls.copy();
        this.backbone = backbone;
        this.others = others;
        this.ownership = new Ownership(this, original.ownership);
        this.loadBalancers = new LinkedHashMap<>(original.loadBalancers);
        this.targetGroups = new LinkedHashMap<>(original.targetGroups);
    }

    /** A draft of this region and of the connections between the regions, with a view of the other regions. */
    Region copy(Backbone joining, Function<String, Optional<Region>> beside) {
        return new Region(this, joining, beside);
    }

    public String name() {
        return name;
    }

    /** The availability zones by the names of the world's account, which this world uses; every region has four. */
    public List<String> zones() {
        return zonesOf(AwsWorld.ACCOUNT).stream().map(Zone::name).toList();
    }

    /** The availability zones as an account knows them. */
    public List<Zone> zonesOf(String account) {
        return Zone.of(name, account);
    }

    public IdSource newIds() {
        return ids;
    }

    public InstantSource clock() {
        return clock;
    }

    public Resources<VpcId, Vpc> vpcs() {
        return vpcs;
    }

    public Resources<SubnetId, Subnet> subnets() {
        return subnets;
    }

    public Resources<RouteTableId, RouteTable> routeTables() {
        return routeTables;
    }

    public Resources<GatewayId, Gateway> gateways() {
        return gateways;
    }

    public Resources<EniId, NetworkInterface> interfaces() {
        return interfaces;
    }

    public Resources<InstanceId, Instance> instances() {
        return instances;
    }

    public Resources<VolumeId, Volume> volumes() {
        return volumes;
    }

    public Resources<AllocationId, ElasticIp> elasticIps() {
        return elasticIps;
    }

    public Resources<PrefixListId, PrefixList> prefixLists() {
        return prefixLists;
    }

    public Resources<TransitGatewayId, TransitGateway> transitGateways() {
        return transitGateways;
    }

    public Resources<TransitTableId, TransitTable> transitTables() {
        return transitTables;
    }

    public Resources<TransitAttachmentId, VpcAttachment> vpcAttachments() {
        return vpcAttachments;
    }

    public Resources<TransitAttachmentId, ExternalAttachment> externalAttachments() {
        return externalAttachments;
    }

    public Resources<SecurityGroupId, SecurityGroup> securityGroups() {
        return securityGroups;
    }

    public Resources<NetworkAclId, NetworkAcl> networkAcls() {
        return networkAcls;
    }

    public Resources<ResolverEndpointId, ResolverEndpoint> resolverEndpoints() {
        return resolverEndpoints;
    }

    public Resources<ResourceId.FirewallEndpointId, FirewallEndpoint> firewalls() {
        return firewalls;
    }

    public Backbone backbone() {
        return backbone;
    }

    /** Another region, read-only. */
    public Optional<Region> other(String region) {
        return region.equals(name) ? Optional.of(this) : others.apply(region);
    }

    /** Which account each resource belongs to. */
    public Ownership ownership() {
        return ownership;
    }

    /** The ids of all resources of every kind. */
    public Set<ResourceId> ids() {
        return Stream.concat(kinds().flatMap(kind -> kind.all().stream()).map(Resource::id), backbone.idsIn(name))
                .collect(Collectors.toSet());
    }

    /** The resources of every kind; of peerings the ends in this region. */
    public List<Resource> resources() {
        return Stream.<Resource>concat(kinds().flatMap(kind -> kind.all().stream()), transit().peerings().stream())
                .toList();
    }

    private Stream<Resources<?, ?>> kinds() {
        return Stream.of(
                vpcs,
                subnets,
                routeTables,
                gateways,
                interfaces,
                instances,
                volumes,
                elasticIps,
                prefixLists,
                transitGateways,
                transitTables,
                vpcAttachments,
                externalAttachments,
                securityGroups,
                networkAcls);
    }

    /** The operations on VPCs and subnets. */
    public VpcOperations network() {
        return new VpcOperations(this);
    }

    /** The operations on route tables and their associations. */
    public RouteTableOperations tables() {
        return new RouteTableOperations(this);
    }

    /** The operations on internet gateways. */
    public GatewayOperations internet() {
        return new GatewayOperations(this);
    }

    /** The operations on routes. */
    public RouteOperations routing() {
        return new RouteOperations(this);
    }

    /** The operations on instances. */
    public InstanceOperations compute() {
        return new InstanceOperations(this);
    }

    /** The operations on EBS volumes. */
    public VolumeOperations storage() {
        return new VolumeOperations(this);
    }

    /** The operations on network interfaces. */
    public InterfaceOperations networking() {
        return new InterfaceOperations(this);
    }

    /** The private addresses of interfaces. */
    public PrivateIps privateIps() {
        return new PrivateIps(this);
    }

    /** The operations on Elastic IP addresses. */
    public AddressOperations addresses() {
        return new AddressOperations(this);
    }

    /** The operations on security groups. */
    public SecurityGroupOperations security() {
        return new SecurityGroupOperations(this);
    }

    /** The operations on network ACLs. */
    public NetworkAclOperations acls() {
        return new NetworkAclOperations(this);
    }

    /** The operations on peerings of VPCs. */
    public VpcPeeringOperations vpcPeering() {
        return new VpcPeeringOperations(this);
    }

    /** The operations on networks outside AWS. */
    public ExternalOperations externals() {
        return new ExternalOperations(this);
    }

    /** The operations on endpoints of Route 53 Resolver. */
    public ResolverOperations resolvers() {
        return new ResolverOperations(this);
    }

    /** The operations on managed prefix lists. */
    public PrefixListOperations prefixing() {
        return new PrefixListOperations(this);
    }

    /** Load balancers, listeners and target groups, and the operations on them. */
    public BalancerOperations balancing() {
        return new BalancerOperations(this, loadBalancers, targetGroups);
    }

    /** The operations on the targets of target groups. */
    public TargetOperations targets() {
        return new TargetOperations(this);
    }

    /** The current state of the transit gateways. */
    public Transit transit() {
        return new Transit(this);
    }

    /** The operations on transit gateways and their route tables. */
    public TransitOperations transitNetwork() {
        return new TransitOperations(this);
    }

    /** The operations on attachments of VPCs to transit gateways. */
    public AttachmentOperations attaching() {
        return new AttachmentOperations(this);
    }

    /** The operations on peerings of transit gateways. */
    public PeeringOperations peering() {
        return new PeeringOperations(this);
    }

    /** The operations on references from tables of transit gateways to prefix lists. */
    public TransitReferenceOperations transitReferences() {
        return new TransitReferenceOperations(this);
    }

    /** The operations on associations, propagations and routes of transit gateways. */
    public TransitRouteOperations transitRouting() {
        return new TransitRouteOperations(this);
    }

    /** The table that routes packets from {@code subnet}: its own, else the VPC's main table. */
    public RouteTable tableOf(Subnet subnet) {
        List<RouteTable> tables = routeTables.all().stream()
                .filter(t -> t.vpc().equals(subnet.vpc()))
                .toList();
        return tables.stream()
                .filter(t -> t.serves(subnet.id()))
                .findFirst()
                .or(() -> tables.stream().filter(RouteTable::isMain).findFirst())
                .orElseThrow(() -> new IllegalStateException("VPC " + subnet.vpc() + " has no main route table"));
    }

    /** What a table routes: its routes to blocks, and one for each entry of its prefix lists that none of them has as its destination. */
    List<Route> routesOf(RouteTable table) {
        Map<Cidr, Route> all = new LinkedHashMap<>();
        table.routes().forEach(route -> all.put(route.destination(), route));
        table.listRoutes()
                .forEach((id, target) -> prefixLists.get(id).entries().stream()
                        .map(entry -> Route.created(entry.cidr(), target))
                        .forEach(route -> all.putIfAbsent(route.destination(), route)));
        return List.copyOf(all.values());
    }

    /** Whether the target can receive packets now. */
    public Route.State stateOf(RouteTable table, Route route) {
        return stateOf(table, route.target());
    }

    /** Whether the target of a route in this table can receive packets now. */
    public Route.State stateOf(RouteTable table, RouteTarget target) {
        boolean usable = switch (target) {
            case RouteTarget.Local local -> true;
            case RouteTarget.Eni eni -> runningInstanceBehind(eni.id()).isPresent();
            case RouteTarget.Gateway gateway ->
                gateways.find(gateway.id())
                        .filter(g -> table.vpc().equals(g.attachedTo()))
                        .isPresent();
            case RouteTarget.Nat nat -> interfaces.find(nat.eni()).isPresent();
            case RouteTarget.Firewall firewall -> firewalls.find(firewall.id()).isPresent();
            case RouteTarget.VpcPeering peering ->
                vpcPeering().beyond(peering.id(), table.vpc()).isPresent();
            case RouteTarget.TransitGateway gateway ->
                transit().way(table.vpc(), gateway.id()).isPresent();
        };
        return usable ? Route.State.ACTIVE : Route.State.BLACKHOLE;
    }

    /** The instance that the interface is attached to, running or not. */
    public Optional<Instance> instanceBehind(EniId eni) {
        return interfaces.find(eni).map(NetworkInterface::attachment).flatMap(a -> instances.find(a.instance()));
    }

    Optional<Instance> runningInstanceBehind(EniId eni) {
        return instanceBehind(eni).filter(Instance::isRunning);
    }

    /** The interfaces of an instance, primary first. */
    public List<NetworkInterface> interfacesOf(InstanceId instance) {
        return interfaces.all().stream()
                .filter(eni -> eni.isAttachedTo(instance))
                .sorted((a, b) -> Integer.compare(deviceOf(a), deviceOf(b)))
                .toList();
    }

    /** The instance; AWS's error if it is terminated. */
    public Instance usable(InstanceId id) {
        Instance instance = instances.get(id);
        if (instance.isEnding()) {
            throw AwsError.badRequest(
                    "IncorrectInstanceState", "The instance '" + id + "' is not in a state from which it can be used.");
        }
        return instance;
    }

    /** The interface of an instance; AWS's error if it has none or several. */
    public NetworkInterface onlyInterfaceOf(InstanceId instance) {
        instances.get(instance);
        List<NetworkInterface> its = interfacesOf(instance);
        if (its.size() != 1) {
            throw AwsError.badRequest(
                    "InvalidInstanceID",
                    "There are " + its.size() + " interfaces attached to instance '" + instance
                            + "'. Please specify an interface ID for the operation instead.");
        }
        return its.getFirst();
    }

    /** Tags a resource of whatever kind; AWS's error when no resource has the id. */
    public void tag(String id, Map<String, String> tags) {
        retag(id, old -> old.plus(tags));
    }

    /** Takes tags from a resource of whatever kind. */
    public void untag(String id, Predicate<Map.Entry<String, String>> unwanted) {
        retag(id, old -> old.without(unwanted));
    }

    private void retag(String id, UnaryOperator<Tags> change) {
        boolean found = kinds().anyMatch(kind -> kind.retag(id, change)) || backbone.retag(name, id, change);
        if (!found) {
            throw AwsError.badRequest("InvalidID", "The ID '" + id + "' is not valid");
        }
    }

    private static int deviceOf(NetworkInterface eni) {
        NetworkInterface.Attachment attachment = eni.attachment();
        return attachment == null ? Integer.MAX_VALUE : attachment.device();
    }
}

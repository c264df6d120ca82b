package io.genericark.awssim.world;

import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.RouteTableId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.model.Vpc;
import java.util.Map;
import java.util.function.Function;

/**
 * A stateless handle on one region, for building and reading topologies. Thread-safe.
 *
 * @param account the owner of everything that is built through it
 */
public record SimRegion(AwsWorld world, String name, String account) {

    public SimRegion(AwsWorld world, String name) {
        this(world, name, AwsWorld.ACCOUNT);
    }

    /** A builder for this region in another account. */
    public SimRegion of(String other) {
        return new SimRegion(world, name, other);
    }

    public SimVpc vpc(String cidr) {
        return vpc(cidr, "");
    }

    /** A new VPC with its main route table, tagged with {@code name}. */
    public SimVpc vpc(String cidr, String name) {
        Vpc vpc = change(r -> r.network().createVpc(Cidr.of(cidr), tags(name)));
        return new SimVpc(this, vpc.id());
    }

    /** A new transit gateway with AWS's default options, tagged with {@code name}. */
    public SimTransitGateway transitGateway(String name) {
        return new SimTransitGateway(
                this,
                change(r -> r.transitNetwork().create(name, Map.of(), tags(name)))
                        .id());
    }

    /** A new EBS volume in a zone. */
    public SimVolume volume(String zone, Volume.MultiAttach multiAttach) {
        return new SimVolume(
                this,
                change(r -> r.storage().create(zone, "io2", 4, multiAttach, Tags.NONE))
                        .id());
    }

    /** The handle of a VPC that exists. */
    public SimVpc vpc(VpcId id) {
        return new SimVpc(this, read(r -> r.vpcs().get(id)).id());
    }

    public SimSubnet subnet(SubnetId id) {
        return new SimSubnet(vpc(read(r -> r.subnets().get(id)).vpc()), id);
    }

    public SimRouteTable routeTable(RouteTableId id) {
        return new SimRouteTable(vpc(read(r -> r.routeTables().get(id)).vpc()), id);
    }

    public SimInstance instance(InstanceId id) {
        read(r -> r.instances().get(id));
        return new SimInstance(this, id);
    }

    <T> T change(Function<Region, T> operation) {
        return world.change(
                name,
                account.equals(AwsWorld.ACCOUNT)
                        ? operation
                        : region -> {
                            region.ownership().actFor(account);
                            T result = operation.apply(region);
                            region.ownership().remember();
                            return result;
                        });
    }

    <T> T read(Function<Region, T> query) {
        return world.read(name, query);
    }

    static Tags tags(String name) {
        return name.isEmpty() ? Tags.NONE : Tags.named(name);
    }
}

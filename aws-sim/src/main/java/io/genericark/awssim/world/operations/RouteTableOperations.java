package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResourceId.AssociationId;
import io.genericark.awssim.model.ResourceId.RouteTableId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Route;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.RouteTable.Association;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.Map;

/** Creates and deletes the route tables of VPCs, and ties them to subnets, with the checks that EC2 makes. */
public final class RouteTableOperations {
    private final Region region;

    public RouteTableOperations(Region region) {
        this.region = region;
    }

    /** The main table of a new VPC. */
    void createMain(VpcId vpc) {
        RouteTable table = create(vpc, Tags.NONE);
        region.routeTables().put(table.id(), table.withAssociation(new Association(nextAssociation(), null)));
    }

    public RouteTable create(VpcId vpcId, Tags tags) {
        List<Route> routes = region.vpcs().get(vpcId).blocks().stream()
                .map(block -> Route.local(block.cidr()))
                .toList();
        RouteTableId id = new RouteTableId(region.newIds().next("rtb"));
        RouteTable table = new RouteTable(id, vpcId, List.of(), routes, Map.of(), tags);
        region.routeTables().put(id, table);
        return table;
    }

    /** Deletes an unused table. */
    public void delete(RouteTableId id) {
        if (!region.routeTables().get(id).associations().isEmpty()) {
            throw AwsError.inUse("routeTable", id);
        }
        region.routeTables().remove(id);
    }

    public AssociationId associate(RouteTableId tableId, SubnetId subnetId) {
        RouteTable table = region.routeTables().get(tableId);
        Subnet subnet = region.subnets().get(subnetId);
        if (!subnet.vpc().equals(table.vpc())) {
            throw AwsError.invalidValue(
                    "Route table " + tableId + " and subnet " + subnetId + " belong to different networks");
        }
        if (region.routeTables().all().stream().anyMatch(t -> t.serves(subnetId))) {
            throw AwsError.badRequest(
                    "Resource.AlreadyAssociated",
                    "the specified association for route table " + tableId + " conflicts with an existing association");
        }
        AssociationId id = nextAssociation();
        region.routeTables().put(tableId, table.withAssociation(new Association(id, subnetId)));
        return id;
    }

    public void disassociate(AssociationId id) {
        RouteTable table = associated(id);
        if (table.associations().stream().anyMatch(a -> a.id().equals(id) && a.isMain())) {
            throw AwsError.invalidValue("cannot disassociate the main route table association " + id);
        }
        region.routeTables().put(table.id(), table.withoutAssociation(id));
    }

    /** Ties the subnet of an association, or the VPC whose main table it makes, to another table. */
    public AssociationId reassociate(AssociationId id, RouteTableId tableId) {
        RouteTable before = associated(id);
        RouteTable after = region.routeTables().get(tableId);
        if (!after.vpc().equals(before.vpc())) {
            throw AwsError.invalidValue(
                    "Route table " + tableId + " and association " + id + " belong to different networks");
        }
        Association old = before.associations().stream()
                .filter(association -> association.id().equals(id))
                .findFirst()
                .orElseThrow();
        region.routeTables().put(before.id(), before.withoutAssociation(id));
        AssociationId created = nextAssociation();
        RouteTable current = region.routeTables().get(tableId);
        region.routeTables().put(tableId, current.withAssociation(new Association(created, old.subnet())));
        return created;
    }

    private RouteTable associated(AssociationId id) {
        return region.routeTables().all().stream()
                .filter(t -> t.associations().stream().anyMatch(a -> a.id().equals(id)))
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidAssociationID.NotFound", "The association ID '" + id + "' does not exist"));
    }

    private AssociationId nextAssociation() {
        return new AssociationId(region.newIds().next("rtbassoc"));
    }
}

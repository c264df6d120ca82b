package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.aws.calls.AwsCall;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.VpcRoute;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.Names;
import io.genericark.aws.network.VpcBlocks;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.RouteTableAssociation;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * The EC2 calls on AWS SDK v2.
 *
 * @param node calls with the credentials of this node, for its network interface
 * @param owner calls with the credentials of the account that owns VPC and tables; often the same
 */
record SdkVpcApi(Ec2Calls node, Ec2Calls owner) implements VpcApi {

    /** The most tables that EC2 returns at once. */
    private static final int TABLES_AT_ONCE = 100;

    @Override
    public ObservedRoutes.Interface networkInterface(EniId eni) throws KitException {
        return node.find(eni).map(it -> networkInterface(eni, it)).orElse(ObservedRoutes.Interface.gone(eni));
    }

    @Override
    public List<CidrBlock> blocks(String vpc) throws KitException {
        return AwsCall.read("ec2:DescribeVpcs", owner.region(), "the CIDR blocks of " + vpc + " were not read")
                .run(() -> owner
                        .reader()
                        .describeVpcs(request -> request.vpcIds(vpc)
                                .overrideConfiguration(owner.bounds().read()))
                        .vpcs()
                        .stream()
                        .flatMap(found -> VpcBlocks.of(found).stream())
                        .toList());
    }

    @Override
    public List<ObservedRoutes.Table> tables(String vpc) throws KitException {
        return AwsCall.read("ec2:DescribeRouteTables", owner.region(), "the route tables of " + vpc + " were not read")
                .run(() -> owner
                        .reader()
                        .describeRouteTablesPaginator(request -> request.filters(Ec2Calls.filter("vpc-id", vpc))
                                .maxResults(TABLES_AT_ONCE)
                                .overrideConfiguration(owner.bounds().read()))
                        .routeTables()
                        .stream()
                        .map(SdkVpcApi::table)
                        .toList());
    }

    @Override
    public void replaceRoute(TableId table, CidrBlock destination, EniId target) throws KitException {
        new VpcRoute(table.value(), destination.toString(), target.value()).replace(owner);
    }

    @Override
    public void createRoute(TableId table, CidrBlock destination, EniId target) throws KitException {
        new VpcRoute(table.value(), destination.toString(), target.value()).create(owner);
    }

    @Override
    public void switchOffSourceDestCheck(EniId eni) throws KitException {
        node.switchOffSourceDestCheck(eni);
    }

    private static ObservedRoutes.Interface networkInterface(EniId eni, NetworkInterface it) {
        return new ObservedRoutes.Interface(
                eni,
                it.vpcId(),
                String.valueOf(it.ownerId()),
                Boolean.FALSE.equals(it.sourceDestCheck())
                        ? ObservedRoutes.SourceDestCheck.OFF
                        : ObservedRoutes.SourceDestCheck.ON,
                it.attachment() == null ? ObservedRoutes.Attachment.DETACHED : ObservedRoutes.Attachment.ATTACHED);
    }

    private static ObservedRoutes.Table table(RouteTable table) {
        boolean gateway = table.associations().stream().anyMatch(association -> association.gatewayId() != null);
        String users = table.associations().stream().map(SdkVpcApi::user).collect(Collectors.joining(", "));
        return new ObservedRoutes.Table(
                new TableId(table.routeTableId()),
                String.valueOf(table.ownerId()),
                gateway ? ObservedRoutes.Use.GATEWAY : ObservedRoutes.Use.SUBNETS,
                users.isEmpty() ? "no subnet" : users,
                table.tags().stream().collect(Collectors.toMap(Tag::key, Tag::value)),
                table.routes().stream().flatMap(SdkVpcApi::route).toList());
    }

    private static String user(RouteTableAssociation association) {
        return Boolean.TRUE.equals(association.main())
                ? "main"
                : Names.firstOf(association.subnetId(), association.gatewayId());
    }

    /** Empty for a route with a prefix list. */
    private static Stream<ObservedRoutes.Route> route(Route route) {
        return Stream.of(
                        Optional.ofNullable(route.destinationCidrBlock()),
                        Optional.ofNullable(route.destinationIpv6CidrBlock()))
                .flatMap(Optional::stream)
                .map(destination -> new ObservedRoutes.Route(
                        CidrBlock.parse(destination),
                        target(route),
                        VpcRoute.isActive(route) ? ObservedRoutes.State.ACTIVE : ObservedRoutes.State.BLACKHOLE,
                        VpcRoute.isStatic(route) ? ObservedRoutes.Origin.STATIC : ObservedRoutes.Origin.PROPAGATED));
    }

    private static ObservedRoutes.Target target(Route route) {
        if (route.networkInterfaceId() != null) {
            return new ObservedRoutes.Target.Eni(new EniId(route.networkInterfaceId()));
        }
        return new ObservedRoutes.Target.Foreign(VpcRoute.targetOf(route));
    }
}

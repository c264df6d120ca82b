package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.network.Names;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteOrigin;
import software.amazon.awssdk.services.ec2.model.RouteState;

/**
 * Writes a route of a VPC route table. Each write is sent once, blocks, and fails INDETERMINATE if its outcome is unknown.
 *
 * @param table {@code rtb-...}
 * @param destination an IPv4 or IPv6 block, or a prefix list {@code pl-...}
 * @param target a network interface {@code eni-...}, a firewall endpoint {@code vpce-...} or a transit gateway {@code tgw-...}
 */
public record VpcRoute(String table, String destination, String target) {

    /** Points an existing route to the target; fails TRANSIENT if there is none any more. */
    public void replace(Ec2Calls ec2) throws KitException {
        try {
            sendReplace(ec2);
        } catch (KitException e) {
            throw isGone(e)
                    ? new KitException(
                            Kind.TRANSIENT,
                            e.what(),
                            "the route was deleted just before",
                            "nothing; the table is read again",
                            e.getCause())
                    : e;
        }
    }

    /**
     * Whether a call failed because the route no longer exists. EC2 has no code for that: only the text tells it from an
     * invalid parameter.
     */
    private static boolean isGone(KitException e) {
        return e.getCause() instanceof AwsServiceException answer
                && answer.awsErrorDetails() != null
                && "InvalidParameterValue".equals(answer.awsErrorDetails().errorCode())
                && String.valueOf(answer.awsErrorDetails().errorMessage()).contains("no route defined");
    }

    private void sendReplace(Ec2Calls ec2) throws KitException {
        call(ec2, "ReplaceRoute", "replaced")
                .run(() -> ec2.writer()
                        .replaceRoute(request -> request.routeTableId(table)
                                .destinationCidrBlock(ipv4())
                                .destinationIpv6CidrBlock(ipv6())
                                .destinationPrefixListId(of("pl-", destination))
                                .networkInterfaceId(of("eni-", target))
                                .transitGatewayId(of("tgw-", target))
                                .vpcEndpointId(of("vpce-", target))
                                .overrideConfiguration(ec2.writeLimit())));
    }

    /** Creates a route. */
    public void create(Ec2Calls ec2) throws KitException {
        call(ec2, "CreateRoute", "created")
                .run(() -> ec2.writer()
                        .createRoute(request -> request.routeTableId(table)
                                .destinationCidrBlock(ipv4())
                                .destinationIpv6CidrBlock(ipv6())
                                .destinationPrefixListId(of("pl-", destination))
                                .networkInterfaceId(of("eni-", target))
                                .transitGatewayId(of("tgw-", target))
                                .vpcEndpointId(of("vpce-", target))
                                .overrideConfiguration(ec2.writeLimit())));
    }

    private AwsCall call(Ec2Calls ec2, String operation, String done) {
        return AwsCall.write(
                "ec2:" + operation, ec2.region(), "route " + destination + " in " + table + " was not " + done);
    }

    private @Nullable String ipv4() {
        return ipv6() == null && of("pl-", destination) == null ? destination : null;
    }

    private @Nullable String ipv6() {
        return destination.contains(":") ? destination : null;
    }

    private static @Nullable String of(String kind, String id) {
        return id.startsWith(kind) ? id : null;
    }

    /** Whether EC2 sends packets along a route: not if its target is deleted or detached, or if the route is filtered out. */
    public static boolean isActive(Route route) {
        return route.state() == null || route.state() == RouteState.ACTIVE;
    }

    /** Whether a route was created by a call. All others are announced by something that replaces them itself. */
    public static boolean isStatic(Route route) {
        return route.origin() == null
                || route.origin() == RouteOrigin.CREATE_ROUTE
                || route.origin() == RouteOrigin.CREATE_ROUTE_TABLE;
    }

    /** The target of a route that does not lead to a network interface, as EC2 names it. */
    public static String targetOf(Route route) {
        return Names.firstOf(
                route.gatewayId(),
                route.transitGatewayId(),
                route.natGatewayId(),
                route.vpcPeeringConnectionId(),
                route.egressOnlyInternetGatewayId(),
                route.carrierGatewayId(),
                route.localGatewayId(),
                route.coreNetworkArn(),
                route.instanceId());
    }
}

package io.genericark.awssim.route53;

import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.http.JsonService;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResolverEndpoint;
import io.genericark.awssim.model.ResourceId.ResolverEndpointId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.operations.ResolverOperations;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Route 53 Resolver: creates inbound endpoints, and lists their addresses. */
public final class ResolverService extends JsonService {
    private final AwsWorld world;

    public ResolverService(AwsWorld world) {
        this.world = world;
    }

    @Override
    protected String invalid() {
        return "InvalidParameterException";
    }

    @Override
    protected Map<String, ?> perform(ApiCall call, JsonNode request) {
        return world.change(call.scope().region(), region -> switch (call.action()) {
            case "CreateResolverEndpoint" -> create(region, request);
            case "ListResolverEndpointIpAddresses" -> addresses(region, request);
            default -> throw unknown(call.action());
        });
    }

    private static Map<String, ?> create(Region region, JsonNode request) {
        if (!text(request, "Direction").equals("INBOUND")) {
            throw AwsError.invalidValue("aws-sim has inbound endpoints only.");
        }
        ResolverEndpoint endpoint = region.resolvers()
                .create(
                        text(request, "CreatorRequestId"),
                        request.path("SecurityGroupIds")
                                .valueStream()
                                .map(id -> new SecurityGroupId(id.asString()))
                                .toList(),
                        request.path("IpAddresses")
                                .valueStream()
                                .map(it -> new ResolverOperations.Address(
                                        new SubnetId(text(it, "SubnetId")),
                                        find(it, "Ip").orElse(null)))
                                .toList());
        return Map.of(
                "ResolverEndpoint",
                Map.of(
                        "Id", endpoint.id().value(),
                        "CreatorRequestId", endpoint.request(),
                        "Direction", "INBOUND",
                        "HostVPCId", endpoint.vpc().value(),
                        "IpAddressCount", endpoint.interfaces().size(),
                        "Status", "OPERATIONAL"));
    }

    private static Map<String, ?> addresses(Region region, JsonNode request) {
        ResolverEndpoint endpoint =
                region.resolverEndpoints().get(new ResolverEndpointId(text(request, "ResolverEndpointId")));
        return Map.of(
                "IpAddresses",
                endpoint.interfaces().stream()
                        .map(region.interfaces()::get)
                        .map(eni ->
                                Map.of("SubnetId", eni.subnet().value(), "Ip", eni.primaryIp(), "Status", "ATTACHED"))
                        .toList());
    }
}

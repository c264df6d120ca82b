package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ResolverEndpoint;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.ResolverEndpointId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates inbound endpoints of Route 53 Resolver. */
public final class ResolverOperations {
    private static final int FEWEST_ADDRESSES = 2;

    private final Region region;

    public ResolverOperations(Region region) {
        this.region = region;
    }

    /** Where an endpoint listens; without {@code ip} at the next free address of the subnet. */
    public record Address(SubnetId subnet, @Nullable String ip) {}

    /** A new endpoint, or the one that was created by the same request. */
    public ResolverEndpoint create(String request, List<SecurityGroupId> groups, List<Address> addresses) {
        if (addresses.size() < FEWEST_ADDRESSES || groups.isEmpty()) {
            throw AwsError.invalidValue("A resolver endpoint needs a security group and at least 2 IP addresses.");
        }
        for (ResolverEndpoint endpoint : region.resolverEndpoints().all()) {
            if (endpoint.request().equals(request)) {
                return endpoint;
            }
        }
        return add(request, groups, addresses);
    }

    private ResolverEndpoint add(String request, List<SecurityGroupId> groups, List<Address> addresses) {
        ResolverEndpointId id = new ResolverEndpointId(region.newIds().next("rslvr-in"));
        List<EniId> interfaces = new ArrayList<>();
        for (Address address : addresses) {
            EniId eni = region.networking()
                    .create(address.subnet(), address.ip(), "Route 53 Resolver: " + id, Tags.NONE)
                    .id();
            interfaces.add(region.security().assign(eni, groups).id());
        }
        ResolverEndpoint endpoint = new ResolverEndpoint(
                id, request, region.securityGroups().get(groups.getFirst()).vpc(), interfaces, Tags.NONE);
        region.resolverEndpoints().put(id, endpoint);
        return endpoint;
    }

    /** The endpoint that an interface belongs to. */
    public Optional<ResolverEndpoint> behind(EniId eni) {
        return region.resolverEndpoints().all().stream()
                .filter(endpoint -> endpoint.interfaces().contains(eni))
                .findFirst();
    }
}

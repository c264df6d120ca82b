package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.ResolverEndpointId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.List;

/** An inbound endpoint of Route 53 Resolver: interfaces that answer DNS queries as the resolver of their VPC does. */
public record ResolverEndpoint(ResolverEndpointId id, String request, VpcId vpc, List<EniId> interfaces, Tags tags)
        implements Resource {
    public ResolverEndpoint {
        interfaces = List.copyOf(interfaces);
    }

    @Override
    public ResolverEndpoint withTags(Tags changed) {
        return new ResolverEndpoint(id, request, vpc, interfaces, changed);
    }
}

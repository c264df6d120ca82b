package io.genericark.kitclient.protocol;

import java.util.Set;

/**
 * What the definition of its service says about a resource that is not in service on this node.
 *
 * @param sharedParameters the parameters that are set to the same value on all of its nodes
 * @param addresses the IPv4 addresses that the other resources of the service name on this node
 * @param hasChildren whether it depends on another resource
 */
public record ServiceFacts(Set<String> sharedParameters, Set<String> addresses, boolean hasChildren) {

    public static final ServiceFacts NONE = new ServiceFacts(Set.of(), Set.of(), false);

    public ServiceFacts {
        sharedParameters = Set.copyOf(sharedParameters);
        addresses = Set.copyOf(addresses);
    }
}

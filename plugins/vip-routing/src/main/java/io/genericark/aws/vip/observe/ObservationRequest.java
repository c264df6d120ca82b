package io.genericark.aws.vip.observe;

import io.genericark.aws.calls.Role;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What to observe, and where.
 *
 * @param own the interface of this node
 * @param node this node's name
 * @param home the region of this node
 * @param regions the other regions; if empty, those that peerings reach
 * @param accounts the roles to use besides this node's own
 */
public record ObservationRequest(
        List<CidrBlock> vips,
        EniId own,
        String node,
        String home,
        Set<String> regions,
        List<Account> accounts,
        NodeNames nodes) {

    /**
     * Another account, which is read through a role.
     *
     * @param region the only region in which to use the role; all regions if empty
     */
    public record Account(Role role, Optional<String> region) {}

    /** How to recognise the network interfaces of the cluster's nodes. */
    public sealed interface NodeNames {

        /** A tag of the interface, whose value is the node's name. */
        record Tagged(String key) implements NodeNames {}

        /** The nodes' interfaces, listed by id with each node's name. */
        record Listed(Map<EniId, String> nodes) implements NodeNames {
            public Listed {
                nodes = Map.copyOf(nodes);
            }
        }
    }

    public ObservationRequest {
        vips = List.copyOf(vips);
        regions = Set.copyOf(regions);
        accounts = List.copyOf(accounts);
    }

    /** Whether the regions are found by following the peerings. */
    boolean isFollowing() {
        return regions.isEmpty();
    }

    /** The ways to access a region: with this node's own credentials, and with each role that applies there. */
    Set<RegionAccess> in(String region) {
        Set<RegionAccess> all = new LinkedHashSet<>();
        all.add(new RegionAccess(region, Optional.empty()));
        accounts.stream()
                .filter(account ->
                        account.region().filter(only -> !only.equals(region)).isEmpty())
                .forEach(account -> all.add(new RegionAccess(region, Optional.of(account.role()))));
        return all;
    }

    /** Where the interface of this node is. */
    RegionAccess start() {
        return new RegionAccess(home, Optional.empty());
    }
}

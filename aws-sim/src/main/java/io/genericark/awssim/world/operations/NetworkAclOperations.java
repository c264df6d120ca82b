package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.Direction;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.NetworkAcl.Action;
import io.genericark.awssim.model.NetworkAcl.Entry;
import io.genericark.awssim.model.NetworkAcl.Use;
import io.genericark.awssim.model.ResourceId.NetworkAclId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.model.Traffic;
import io.genericark.awssim.world.Region;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Creates, changes and deletes network ACLs, with the checks that EC2 makes. Every subnet has exactly one. */
public final class NetworkAclOperations {
    private static final int LAST_NUMBER = 32_766;
    private static final int ALLOW_ALL = 100;
    private static final Cidr IPV4 = Cidr.of("0.0.0.0/0");
    private static final Cidr IPV6 = Cidr.of("::/0");

    private final Region region;

    public NetworkAclOperations(Region region) {
        this.region = region;
    }

    /** A new ACL, which denies everything. */
    public NetworkAcl create(VpcId vpc, Tags tags) {
        return create(region.vpcs().get(vpc).id(), Use.CUSTOM, tags);
    }

    /** The ACL of new subnets, which allows everything. */
    void createDefault(VpcId vpc) {
        with(create(vpc, Use.DEFAULT, Tags.NONE), bothWays(ALLOW_ALL, Action.ALLOW, IPV4));
    }

    private NetworkAcl create(VpcId vpc, Use use, Tags tags) {
        NetworkAclId id = new NetworkAclId(region.newIds().next("acl"));
        return put(new NetworkAcl(id, vpc, use, bothWays(LAST_NUMBER + 1, Action.DENY, IPV4), Map.of(), tags));
    }

    /** Adds the default ACL's entries for IPv6, when a VPC gets its first IPv6 block. */
    void allowIpv6(VpcId vpc) {
        with(defaultOf(vpc), bothWays(ALLOW_ALL + 1, Action.ALLOW, IPV6));
    }

    private static List<Entry> bothWays(int number, Action action, Cidr block) {
        return Stream.of(Direction.values())
                .map(direction -> new Entry(direction, number, action, Traffic.ALL, block))
                .toList();
    }

    public NetworkAcl add(NetworkAclId id, Entry entry) {
        NetworkAcl acl = region.networkAcls().get(id);
        if (find(acl, entry.direction(), entry.number()).isPresent()) {
            throw AwsError.badRequest(
                    "NetworkAclEntryAlreadyExists",
                    "The network acl entry identified by " + entry.number() + " already exists.");
        }
        return with(acl, List.of(entry));
    }

    public NetworkAcl remove(NetworkAclId id, Direction direction, int number) {
        NetworkAcl acl = region.networkAcls().get(id);
        Entry entry = find(acl, direction, number)
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidNetworkAclEntry.NotFound", "The network acl entry " + number + " does not exist."));
        return put(acl.withEntries(
                acl.entries().stream().filter(other -> !other.equals(entry)).toList()));
    }

    private static Optional<Entry> find(NetworkAcl acl, Direction direction, int number) {
        if (number < 1 || number > LAST_NUMBER) {
            throw AwsError.invalidValue("Invalid value '" + number + "' for ruleNumber.");
        }
        return acl.entries().stream()
                .filter(entry -> entry.direction() == direction && entry.number() == number)
                .findFirst();
    }

    /** The subnet of an association. */
    public SubnetId subnetOf(String association) {
        return region.networkAcls().all().stream()
                .flatMap(acl -> acl.associations().entrySet().stream())
                .filter(entry -> entry.getValue().equals(association))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidAssociationID.NotFound", "The association ID '" + association + "' does not exist"));
    }

    /** Replaces the ACL of a subnet; returns the id of the new association. */
    public String associate(NetworkAclId id, SubnetId subnet) {
        if (!region.networkAcls()
                .get(id)
                .vpc()
                .equals(region.subnets().get(subnet).vpc())) {
            throw AwsError.invalidValue(
                    "network acl " + id + " and subnet " + subnet + " belong to different networks");
        }
        disassociate(subnet);
        NetworkAcl acl = region.networkAcls().get(id);
        String association = region.newIds().next("aclassoc");
        Map<SubnetId, String> more = new LinkedHashMap<>(acl.associations());
        more.put(subnet, association);
        put(acl.withAssociations(more));
        return association;
    }

    void disassociate(SubnetId subnet) {
        of(subnet).ifPresent(acl -> {
            Map<SubnetId, String> fewer = new LinkedHashMap<>(acl.associations());
            fewer.remove(subnet);
            put(acl.withAssociations(fewer));
        });
    }

    public void delete(NetworkAclId id) {
        NetworkAcl acl = region.networkAcls().get(id);
        if (acl.use() == Use.DEFAULT) {
            throw AwsError.invalidValue("cannot delete default network ACL " + id);
        }
        if (!acl.associations().isEmpty()) {
            throw AwsError.inUse("networkAcl", id);
        }
        region.networkAcls().remove(id);
    }

    public Optional<NetworkAcl> of(SubnetId subnet) {
        return region.networkAcls().all().stream()
                .filter(acl -> acl.associations().containsKey(subnet))
                .findFirst();
    }

    Stream<NetworkAcl> of(VpcId vpc) {
        return region.networkAcls().all().stream().filter(acl -> acl.vpc().equals(vpc));
    }

    NetworkAcl defaultOf(VpcId vpc) {
        return of(vpc).filter(acl -> acl.use() == Use.DEFAULT).findFirst().orElseThrow();
    }

    private NetworkAcl with(NetworkAcl acl, List<Entry> more) {
        return put(acl.withEntries(
                Stream.concat(acl.entries().stream(), more.stream()).toList()));
    }

    private NetworkAcl put(NetworkAcl acl) {
        region.networkAcls().put(acl.id(), acl);
        return acl;
    }
}

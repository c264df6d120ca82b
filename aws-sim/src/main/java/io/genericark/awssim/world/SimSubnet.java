package io.genericark.awssim.world;

import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.NetworkAclId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.operations.InstanceOperations.Launch;
import java.util.List;

/** A handle on one subnet. Thread-safe. */
public record SimSubnet(SimVpc vpc, SubnetId id) {

    /** A running instance named {@code name} with the next free address and source/dest check on. */
    public SimInstance instance(String name) {
        return launch(Launch.in(id).withTags(SimRegion.tags(name)));
    }

    public SimInstance instance(String name, String privateIp) {
        return launch(Launch.in(id).withTags(SimRegion.tags(name)).withDevices(List.of(Launch.primary(id, privateIp))));
    }

    /** Gives it an IPv6 block, which must lie in one of its VPC. */
    public SimSubnet ipv6(String cidr) {
        region().change(r -> r.network().associateIpv6(id, Cidr.of(cidr)));
        return this;
    }

    /** A detached interface. */
    public EniId networkInterface(String privateIp) {
        return region().change(
                        r -> r.networking().create(id, privateIp, "", Tags.NONE).id());
    }

    /** A firewall endpoint in this subnet. */
    public ResourceId.FirewallEndpointId firewall() {
        return region().change(r -> r.networking().createFirewall(id).id());
    }

    /** A NAT gateway in this subnet. */
    public RouteTarget.Nat natGateway() {
        return region().change(r -> r.networking().createNatGateway(id));
    }

    /** Gives it a new network ACL with these entries, which denies everything else. */
    public NetworkAclId networkAcl(NetworkAcl.Entry... entries) {
        return region().change(r -> {
            NetworkAclId acl = r.acls().create(vpc.id(), Tags.NONE).id();
            List.of(entries).forEach(entry -> r.acls().add(acl, entry));
            r.acls().associate(acl, id);
            return acl;
        });
    }

    /** Lets another account launch instances here, as AWS RAM does. */
    public SimSubnet shareWith(String account) {
        region().change(r -> {
            r.ownership().share(id, account);
            return id;
        });
        return this;
    }

    /** Where a packet from this subnet to the address ends. */
    public PacketResult packet(String to) {
        return region().world().packet(id, to);
    }

    public String zone() {
        return region().read(r -> r.subnets().get(id).zone());
    }

    public SimRegion region() {
        return vpc.region();
    }

    private SimInstance launch(Launch launch) {
        return new SimInstance(
                region(), region().change(r -> r.compute().run(launch)).id());
    }
}

package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.FirewallEndpoint;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.NetworkInterface.Attachment;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.ResourceId.AttachmentId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.RouteTarget;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates, attaches, changes and deletes network interfaces, with the checks that EC2 makes. */
public final class InterfaceOperations {
    private final Region region;

    public InterfaceOperations(Region region) {
        this.region = region;
    }

    /** A detached interface; without {@code privateIp} with the next free address of the subnet. */
    public NetworkInterface create(SubnetId subnetId, @Nullable String privateIp, String text, Tags tags) {
        Subnet subnet = region.subnets().get(subnetId);
        PrivateIps ips = region.privateIps();
        String ip = privateIp == null ? ips.nextFree(subnet) : ips.free(subnet, privateIp);
        return put(new NetworkInterface(
                new EniId(region.newIds().next("eni")),
                subnet.vpc(),
                subnetId,
                region.newIds().nextMac(),
                List.of(ip),
                List.of(region.security().defaultOf(subnet.vpc()).id()),
                SourceDestCheck.ON,
                null,
                text,
                tags));
    }

    /** A firewall endpoint with its interface, which has the description that AWS gives it. */
    public FirewallEndpoint createFirewall(SubnetId subnet) {
        ResourceId.FirewallEndpointId id =
                new ResourceId.FirewallEndpointId(region.newIds().next("vpce"));
        EniId eni =
                create(subnet, null, "VPC Endpoint Interface " + id, Tags.NONE).id();
        setSourceDestCheck(eni, SourceDestCheck.OFF);
        FirewallEndpoint endpoint = new FirewallEndpoint(id, eni, Tags.NONE);
        region.firewalls().put(id, endpoint);
        return endpoint;
    }

    /** A NAT gateway with its interface, which has the description that AWS gives it. */
    public RouteTarget.Nat createNatGateway(SubnetId subnet) {
        String id = region.newIds().next("nat");
        return new RouteTarget.Nat(
                id,
                create(subnet, null, "Interface for NAT Gateway " + id, Tags.NONE)
                        .id());
    }

    /** Whether an interface is that of a firewall endpoint. */
    public boolean isOfFirewall(EniId id) {
        return region.firewalls().all().stream()
                .anyMatch(firewall -> firewall.eni().equals(id));
    }

    public void delete(EniId id) {
        NetworkInterface eni = region.interfaces().get(id);
        if (eni.attachment() != null || region.resolvers().behind(id).isPresent() || isOfFirewall(id)) {
            throw AwsError.invalidValue("Network interface '" + id + "' is currently in use.");
        }
        remove(id);
    }

    /** Attaches an interface to an instance in the same zone, at a free device index. */
    public AttachmentId attach(EniId eniId, InstanceId instanceId, int device, OnTermination onTermination) {
        NetworkInterface eni = region.interfaces().get(eniId);
        Instance instance = region.usable(instanceId);
        if (eni.attachment() != null) {
            throw AwsError.badRequest("InvalidNetworkInterface.InUse", "Interface: [" + eniId + "] in use.");
        }
        if (!region.subnets().get(eni.subnet()).zone().equals(instance.zone())) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "You may not attach a network interface to an instance if they are not in the same availability"
                            + " zone");
        }
        boolean taken = region.interfacesOf(instanceId).stream()
                .flatMap(other -> Optional.ofNullable(other.attachment()).stream())
                .anyMatch(attachment -> attachment.device() == device);
        if (taken) {
            throw AwsError.invalidValue("Instance '" + instanceId
                    + "' already has an interface attached at device index '" + device + "'.");
        }
        AttachmentId id = new AttachmentId(region.newIds().next("eni-attach"));
        put(eni.withAttachment(new Attachment(id, instanceId, device, onTermination)));
        return id;
    }

    public void detach(AttachmentId id) {
        NetworkInterface eni = attached(id);
        Attachment attachment = eni.attachment();
        if (attachment != null && attachment.device() == 0) {
            throw AwsError.badRequest(
                    "OperationNotPermitted",
                    "The network interface at device index 0 and networkCard index 0 cannot be detached.");
        }
        put(eni.withAttachment(null));
    }

    /** Sets what happens to the interface of this attachment when its instance is terminated. */
    public void set(AttachmentId id, OnTermination onTermination) {
        NetworkInterface eni = attached(id);
        Attachment old = eni.attachment();
        if (old != null) {
            put(eni.withAttachment(new Attachment(id, old.instance(), old.device(), onTermination)));
        }
    }

    private NetworkInterface attached(AttachmentId id) {
        return region.interfaces().all().stream()
                .filter(e -> e.attachment() != null && e.attachment().id().equals(id))
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidAttachmentID.NotFound", "The attachment ID '" + id + "' does not exist"));
    }

    public void setSourceDestCheck(EniId id, SourceDestCheck check) {
        put(region.interfaces().get(id).withSourceDestCheck(check));
    }

    public void describe(EniId id, String text) {
        put(region.interfaces().get(id).withText(text));
    }

    /** Deletes or detaches an interface of a terminated instance. */
    void instanceGone(NetworkInterface eni, OnTermination onTermination) {
        switch (onTermination) {
            case DELETE -> remove(eni.id());
            case KEEP -> put(eni.withAttachment(null));
        }
    }

    private void remove(EniId id) {
        region.interfaces().remove(id);
        region.addresses().interfaceGone(id);
    }

    NetworkInterface put(NetworkInterface eni) {
        region.interfaces().put(eni.id(), eni);
        return eni;
    }
}

package io.genericark.awssim.world.operations;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ElasticIp;
import io.genericark.awssim.model.ElasticIp.Association;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.ResourceId.AllocationId;
import io.genericark.awssim.model.ResourceId.AssociationId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.Region;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Allocates, associates, moves and releases Elastic IP addresses. */
public final class AddressOperations {
    private static final int QUOTA = 5;

    private final Region region;

    public AddressOperations(Region region) {
        this.region = region;
    }

    /** Whether an association may replace existing ones. */
    public enum Reassociation {
        ALLOWED,
        REFUSED
    }

    public ElasticIp allocate(Tags tags) {
        if (region.elasticIps().all().size() >= QUOTA) {
            throw AwsError.badRequest("AddressLimitExceeded", "The maximum number of addresses has been reached.");
        }
        AllocationId id = new AllocationId(region.newIds().next("eipalloc"));
        return put(new ElasticIp(id, region.newIds().nextPublicIp(), null, tags));
    }

    /**
     * Associates the address with a private address of the interface; by default the primary one. Idempotent. Another Elastic IP on that
     * private address is disassociated and stays allocated.
     */
    public ElasticIp associate(AllocationId id, EniId eniId, @Nullable String privateIp, Reassociation reassociation) {
        ElasticIp address = region.elasticIps().get(id);
        NetworkInterface eni = region.interfaces().get(eniId);
        String target = privateIp == null ? eni.primaryIp() : privateIp;
        if (!eni.privateIps().contains(target)) {
            throw AwsError.invalidValue(
                    "Invalid value '" + target + "' for PrivateIpAddress. The address is not assigned to"
                            + " the network interface '" + eniId + "'.");
        }
        checkInternetGateway(eni);
        if (address.leadsTo(eniId, target)) {
            return address;
        }
        Optional<ElasticIp> before = region.elasticIps().all().stream()
                .filter(other -> other.leadsTo(eniId, target))
                .findFirst();
        if (reassociation == Reassociation.REFUSED) {
            checkFree(address, before);
        }
        before.ifPresent(other -> put(other.withAssociation(null)));
        AssociationId association = new AssociationId(region.newIds().next("eipassoc"));
        return put(address.withAssociation(new Association(association, eniId, target)));
    }

    public void disassociate(AssociationId id) {
        ElasticIp address = region.elasticIps().all().stream()
                .filter(a -> a.association() != null && a.association().id().equals(id))
                .findFirst()
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidAssociationID.NotFound", "The association ID '" + id + "' does not exist"));
        put(address.withAssociation(null));
    }

    public void release(AllocationId id) {
        ElasticIp address = region.elasticIps().get(id);
        if (address.association() != null) {
            throw AwsError.badRequest("InvalidIPAddress.InUse", "Address " + address.publicIp() + " is in use.");
        }
        region.elasticIps().remove(id);
    }

    /** The address of that number, or AWS's error. */
    public ElasticIp byPublicIp(String publicIp) {
        return region.elasticIps().all().stream()
                .filter(a -> a.publicIp().equals(publicIp))
                .findFirst()
                .orElseThrow(
                        () -> AwsError.badRequest("InvalidAddress.NotFound", "Address '" + publicIp + "' not found."));
    }

    /** Disassociates the addresses of a deleted interface; they stay allocated. */
    void interfaceGone(EniId eni) {
        region.elasticIps().all().stream()
                .filter(address -> address.leadsTo(eni))
                .forEach(address -> put(address.withAssociation(null)));
    }

    /** Keeps the address of a private address that another interface has now. */
    void moved(EniId from, EniId to, String privateIp) {
        for (ElasticIp address : region.elasticIps().all()) {
            Association old = address.association();
            if (old != null && address.leadsTo(from, privateIp)) {
                put(address.withAssociation(new Association(old.id(), to, privateIp)));
            }
        }
    }

    /** Disassociates the address of a private address that the interface has no longer. */
    void unassigned(EniId eni, String privateIp) {
        region.elasticIps().all().stream()
                .filter(address -> address.leadsTo(eni, privateIp))
                .forEach(address -> put(address.withAssociation(null)));
    }

    private void checkInternetGateway(NetworkInterface eni) {
        boolean attached =
                region.gateways().all().stream().anyMatch(gateway -> eni.vpc().equals(gateway.attachedTo()));
        if (!attached) {
            throw AwsError.badRequest(
                    "Gateway.NotAttached", "Network " + eni.vpc() + " is not attached to any internet gateway");
        }
    }

    private static void checkFree(ElasticIp address, Optional<ElasticIp> before) {
        Association taken = address.association();
        if (taken != null) {
            throw AwsError.badRequest(
                    "Resource.AlreadyAssociated",
                    "resource " + address.id() + " is already associated with associate-id " + taken.id());
        }
        if (before.isPresent()) {
            throw AwsError.badRequest(
                    "Resource.AlreadyAssociated",
                    "the private address is already associated with the elastic IP "
                            + before.get().publicIp());
        }
    }

    private ElasticIp put(ElasticIp address) {
        region.elasticIps().put(address.id(), address);
        return address;
    }
}

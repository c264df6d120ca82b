package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.AttachmentId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SecurityGroupId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An elastic network interface; the first of its private addresses is the primary one. */
public record NetworkInterface(
        EniId id,
        VpcId vpc,
        SubnetId subnet,
        String mac,
        List<String> privateIps,
        List<SecurityGroupId> groups,
        SourceDestCheck sourceDestCheck,
        @Nullable Attachment attachment,
        String text,
        Tags tags)
        implements Resource {

    /** What happens to an interface or a volume when its instance is terminated. */
    public enum OnTermination {
        DELETE,
        KEEP
    }

    /** Ties the interface to an instance; device 0 is the primary interface. */
    public record Attachment(AttachmentId id, InstanceId instance, int device, OnTermination onTermination) {}

    public NetworkInterface {
        privateIps = List.copyOf(privateIps);
        groups = List.copyOf(groups);
    }

    public String primaryIp() {
        return privateIps.getFirst();
    }

    public boolean isAttachedTo(InstanceId instance) {
        return attachment != null && attachment.instance().equals(instance);
    }

    public NetworkInterface withSourceDestCheck(SourceDestCheck changed) {
        return new NetworkInterface(id, vpc, subnet, mac, privateIps, groups, changed, attachment, text, tags);
    }

    public NetworkInterface withPrivateIps(List<String> changed) {
        return new NetworkInterface(id, vpc, subnet, mac, changed, groups, sourceDestCheck, attachment, text, tags);
    }

    public NetworkInterface withAttachment(@Nullable Attachment changed) {
        return new NetworkInterface(id, vpc, subnet, mac, privateIps, groups, sourceDestCheck, changed, text, tags);
    }

    public NetworkInterface withGroups(List<SecurityGroupId> changed) {
        return new NetworkInterface(id, vpc, subnet, mac, privateIps, changed, sourceDestCheck, attachment, text, tags);
    }

    public NetworkInterface withText(String changed) {
        return new NetworkInterface(
                id, vpc, subnet, mac, privateIps, groups, sourceDestCheck, attachment, changed, tags);
    }

    @Override
    public NetworkInterface withTags(Tags changed) {
        return new NetworkInterface(
                id, vpc, subnet, mac, privateIps, groups, sourceDestCheck, attachment, text, changed);
    }
}

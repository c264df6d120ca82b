package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The forms of ids, and the errors for malformed and missing ones. EC2 refuses a malformed id before it looks for the resource. */
final class IdForms {
    private static final Pattern DIGITS = Pattern.compile("[0-9a-f]{8}([0-9a-f]{9})?");

    private record Form(String prefix, String malformed, String missing) {
        boolean fits(String id) {
            return id.startsWith(prefix)
                    && DIGITS.matcher(id.substring(prefix.length())).matches();
        }
    }

    private static final Map<String, Form> FORMS = Map.ofEntries(
            Map.entry(
                    "AllocationId",
                    new Form("eipalloc-", "InvalidAllocationID.NotFound", "InvalidAllocationID.NotFound")),
            Map.entry("VpcId", new Form("vpc-", "InvalidVpcID.Malformed", "InvalidVpcID.NotFound")),
            Map.entry("SubnetId", new Form("subnet-", "InvalidSubnetID.Malformed", "InvalidSubnetID.NotFound")),
            Map.entry(
                    "RouteTableId", new Form("rtb-", "InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound")),
            Map.entry("InstanceId", new Form("i-", "InvalidInstanceID.Malformed", "InvalidInstanceID.NotFound")),
            Map.entry("VolumeId", new Form("vol-", "InvalidVolumeID.Malformed", "InvalidVolume.NotFound")),
            Map.entry("ImageId", new Form("ami-", "InvalidAMIID.Malformed", "InvalidAMIID.NotFound")),
            Map.entry(
                    "NetworkInterfaceId",
                    new Form("eni-", "InvalidNetworkInterfaceId.Malformed", "InvalidNetworkInterfaceID.NotFound")),
            Map.entry(
                    "AttachmentId",
                    new Form(
                            "eni-attach-",
                            "InvalidNetworkInterfaceAttachmentId.Malformed",
                            "InvalidAttachmentID.NotFound")),
            Map.entry(
                    "InternetGatewayId",
                    new Form("igw-", "InvalidInternetGatewayId.Malformed", "InvalidInternetGatewayID.NotFound")),
            Map.entry("GroupId", new Form("sg-", "InvalidGroupId.Malformed", "InvalidGroup.NotFound")),
            Map.entry(
                    "NetworkAclId", new Form("acl-", "InvalidNetworkAclId.Malformed", "InvalidNetworkAclID.NotFound")),
            Map.entry("PrefixListId", new Form("pl-", "InvalidPrefixListId.Malformed", "InvalidPrefixListID.NotFound")),
            Map.entry(
                    "TransitGatewayId",
                    new Form("tgw-", "InvalidTransitGatewayID.Malformed", "InvalidTransitGatewayID.NotFound")),
            Map.entry(
                    "TransitGatewayRouteTableId",
                    new Form("tgw-rtb-", "InvalidRouteTableId.Malformed", "InvalidRouteTableID.NotFound")),
            Map.entry(
                    "TransitGatewayAttachmentId",
                    new Form(
                            "tgw-attach-",
                            "InvalidTransitGatewayAttachmentID.Malformed",
                            "InvalidTransitGatewayAttachmentID.NotFound")));

    private IdForms() {}

    /** Refuses a call with a malformed id. */
    static void check(QueryParameters parameters) {
        new TreeMap<>(parameters.values()).forEach((name, value) -> {
            Form form = FORMS.get(kindOf(name));
            if (form != null && !form.fits(value)) {
                throw AwsError.badRequest(
                        form.malformed(), "Invalid id: \"" + value + "\" (expecting \"" + form.prefix() + "...\")");
            }
        });
    }

    /** The error for a resource that does not exist. */
    static AwsError missing(String id) {
        Optional<Form> kind =
                FORMS.values().stream().filter(form -> form.fits(id)).findFirst();
        return kind.isPresent()
                ? AwsError.badRequest(kind.get().missing(), "The ID '" + id + "' does not exist")
                : AwsError.badRequest("InvalidID", "The ID '" + id + "' is not valid");
    }

    /** {@code SubnetId} for {@code SubnetId.1}, {@code AddSubnetIds.2} and {@code NetworkInterface.1.SubnetId}. */
    private static String kindOf(String name) {
        String last = name.replaceFirst("(\\.\\d+)+$", "").replaceFirst("^.*\\.", "");
        return last.replaceFirst("^(Add|Remove|Destination)", "").replaceFirst("s$", "");
    }
}

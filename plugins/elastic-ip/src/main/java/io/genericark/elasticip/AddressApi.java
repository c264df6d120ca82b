package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import io.genericark.aws.network.Names;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.ec2.model.Address;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.NetworkInterfaceAssociation;
import software.amazon.awssdk.services.ec2.model.NetworkInterfacePrivateIpAddress;
import software.amazon.awssdk.services.ec2.model.Tag;

/**
 * The EC2 calls of this kit, in one region and for one action. Methods block, limited by the time of the action. A write is sent at most
 * once, and fails INDETERMINATE if its outcome is unknown.
 */
record AddressApi(Ec2Calls ec2) {

    ObservedAddresses.Interface networkInterface(EniId eni) throws KitException {
        NetworkInterface it = ec2.networkInterface(eni);
        List<ObservedAddresses.PrivateIp> privateIps = it.privateIpAddresses().stream()
                .sorted(Comparator.comparing(ip -> !Boolean.TRUE.equals(ip.primary())))
                .map(ip -> privateIp(ip, it))
                .toList();
        return new ObservedAddresses.Interface(
                eni,
                String.valueOf(it.vpcId()),
                privateIps,
                Optional.ofNullable(it.attachment())
                        .flatMap(attachment -> Optional.ofNullable(attachment.instanceId())));
    }

    /** Uses filters: for an unknown address they give an empty result, while a parameter would give an error. */
    List<ObservedAddresses.Address> addresses(EipName name) throws KitException {
        Filter filter = switch (name) {
            case EipName.PublicIp(IpAddress address) -> Ec2Calls.filter("public-ip", address.toString());
            case EipName.Allocation(String id) -> Ec2Calls.filter("allocation-id", id);
            case EipName.Tag(String key, String value) -> Ec2Calls.filter("tag:" + key, value);
        };
        return ec2.read(
                "ec2:DescribeAddresses",
                "Elastic IP " + name + " was not read",
                client -> client
                        .describeAddresses(request -> request.filters(filter).overrideConfiguration(ec2.readLimit()))
                        .addresses()
                        .stream()
                        .map(AddressApi::address)
                        .toList());
    }

    /** Associates the address with a private address of the interface, replacing any earlier association. */
    void associate(ObservedAddresses.Address address, EniId eni, IpAddress privateIp) throws KitException {
        String what = "Elastic IP " + address + " was not associated with " + eni + " " + privateIp;
        ec2.write(
                "ec2:AssociateAddress",
                what,
                client -> client.associateAddress(request -> request.allocationId(address.allocation())
                        .networkInterfaceId(eni.value())
                        .privateIpAddress(privateIp.toString())
                        .allowReassociation(true)
                        .overrideConfiguration(ec2.writeLimit())));
    }

    /** Ends this association; fails TRANSIENT if it no longer exists. */
    void disassociate(ObservedAddresses.Address address, ObservedAddresses.Association association)
            throws KitException {
        String what = "Elastic IP " + address + " was not disassociated from " + association;
        ec2.write(
                "ec2:DisassociateAddress",
                what,
                client -> client.disassociateAddress(
                        request -> request.associationId(association.id()).overrideConfiguration(ec2.writeLimit())));
    }

    boolean hasInternetGateway(String vpc) throws KitException {
        return !ec2.read(
                        "ec2:DescribeInternetGateways",
                        "the internet gateway of " + vpc + " was not read",
                        client -> client.describeInternetGateways(
                                        request -> request.filters(Ec2Calls.filter("attachment.vpc-id", vpc))
                                                .overrideConfiguration(ec2.readLimit()))
                                .internetGateways())
                .isEmpty();
    }

    /** Converts a private address. The primary address falls back on the association of its interface. */
    private static ObservedAddresses.PrivateIp privateIp(NetworkInterfacePrivateIpAddress ip, NetworkInterface of) {
        Optional<NetworkInterfaceAssociation> association = Optional.ofNullable(ip.association())
                .or(() -> Optional.ofNullable(of.association()).filter(it -> Boolean.TRUE.equals(ip.primary())));
        return new ObservedAddresses.PrivateIp(
                IpAddress.parse(ip.privateIpAddress()),
                association.flatMap(it -> Optional.ofNullable(it.allocationId())));
    }

    private static ObservedAddresses.Address address(Address address) {
        return new ObservedAddresses.Address(
                String.valueOf(address.allocationId()),
                IpAddress.parse(address.publicIp()),
                address.tags().stream().collect(Collectors.toMap(Tag::key, Tag::value)),
                Optional.ofNullable(address.associationId()).map(id -> association(id, address)));
    }

    private static ObservedAddresses.Association association(String id, Address address) {
        String holder = Names.firstOf(address.networkInterfaceId(), address.instanceId());
        return new ObservedAddresses.Association(
                id, holder, Optional.ofNullable(address.privateIpAddress()).map(IpAddress::parse));
    }
}

package io.genericark.privateip;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.Parallel;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import io.genericark.privateip.ObservedInterface.Interface;
import io.genericark.privateip.ObservedInterface.Location;
import java.util.Optional;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.NetworkInterfaceAttachment;

/** The EC2 calls of this kit, for one action. Methods block, limited by the time of the action. */
record InterfaceApi(Ec2Calls ec2) {

    static final String ASSIGN = "ec2:AssignPrivateIpAddresses";

    /** Addresses for documentation (RFC 5737). A subnet is too small to contain both. */
    private static final String TEST_NET_1 = "192.0.2.1";

    private static final String TEST_NET_2 = "198.51.100.1";

    private static final String REJECTED = "InvalidParameterValue";

    /** The largest subnet that could contain the first one. */
    private static final CidrBlock AROUND_TEST_NET_1 = CidrBlock.parse("192.0.0.0/16");

    Interface networkInterface(EniId eni) throws KitException {
        NetworkInterface found = ec2.networkInterface(eni);
        if (found.privateIpAddress() == null) {
            throw new KitException(
                    Kind.DENIED,
                    eni + " cannot have an IPv4 address",
                    "its subnet is for IPv6 only",
                    "set the parameter eni to an interface in a subnet with IPv4");
        }
        return seen(found);
    }

    /** Finds which interface has the address. Makes no call if this node's own interface has it. */
    Location locate(IpAddress ip, Interface own) throws KitException {
        if (own.addresses().contains(ip)) {
            return new Location.Here();
        }
        var found = Parallel.both(ec2.bounds().scheduler(), () -> block(own.subnet()), () -> holder(ip, own.vpc()));
        return new Location.Elsewhere(found.first(), found.second());
    }

    private CidrBlock block(String subnet) throws KitException {
        return ec2.read(
                "ec2:DescribeSubnets",
                subnet + " was not read",
                client -> CidrBlock.parse(client.describeSubnets(
                                request -> request.subnetIds(subnet).overrideConfiguration(ec2.readLimit()))
                        .subnets()
                        .getFirst()
                        .cidrBlock()));
    }

    private Optional<Interface> holder(IpAddress ip, String vpc) throws KitException {
        return ec2
                .read(
                        "ec2:DescribeNetworkInterfaces",
                        "the interface of " + ip + " was not read",
                        client -> client.describeNetworkInterfaces(request -> request.filters(
                                        Ec2Calls.filter("vpc-id", vpc),
                                        Ec2Calls.filter("addresses.private-ip-address", ip.toString()))
                                .overrideConfiguration(ec2.readLimit())))
                .networkInterfaces()
                .stream()
                .findFirst()
                .map(InterfaceApi::seen);
    }

    /** Assigns the address, taking it from any other interface; sent once. */
    void assign(IpAddress ip, EniId to) throws KitException {
        ec2.write(
                ASSIGN,
                ip + " was not assigned to " + to,
                client -> client.assignPrivateIpAddresses(request -> request.networkInterfaceId(to.value())
                        .privateIpAddresses(ip.toString())
                        .allowReassignment(true)
                        .overrideConfiguration(ec2.writeLimit())));
    }

    /** Stands in for a dry run, which this action lacks: it asks for an address outside the subnet, which EC2 rejects. */
    DryRuns.Attempt trial(Interface own) {
        EniId to = own.id();
        String outside =
                AROUND_TEST_NET_1.contains(CidrBlock.parse(own.primary().toString())) ? TEST_NET_2 : TEST_NET_1;
        return DryRuns.Attempt.invalid(
                ASSIGN + " on " + to,
                REJECTED,
                () -> ec2.write(
                        ASSIGN,
                        to + " was not tried",
                        client -> client.assignPrivateIpAddresses(request -> request.networkInterfaceId(to.value())
                                .privateIpAddresses(outside)
                                .overrideConfiguration(DryRuns.rejectedWith(REJECTED, ec2.bounds())))));
    }

    private static Interface seen(NetworkInterface it) {
        return new Interface(
                new EniId(it.networkInterfaceId()),
                it.ownerId(),
                it.vpcId(),
                it.subnetId(),
                it.macAddress(),
                IpAddress.parse(it.privateIpAddress()),
                it.privateIpAddresses().stream()
                        .map(address -> IpAddress.parse(address.privateIpAddress()))
                        .toList(),
                Optional.ofNullable(it.attachment()).map(NetworkInterfaceAttachment::instanceId),
                Boolean.TRUE.equals(it.requesterManaged()));
    }
}

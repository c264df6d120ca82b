package io.genericark.awssim.world.operations;

import inet.ipaddr.IPAddress;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Cidr;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.world.Region;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The private addresses of interfaces. AWS keeps the first four of each subnet and the last one. */
public final class PrivateIps {
    private static final int RESERVED_AT_START = 4;
    private static final int RESERVED = RESERVED_AT_START + 1;

    private final Region region;

    public PrivateIps(Region region) {
        this.region = region;
    }

    /** Whether an address can be taken from another interface. */
    public enum Reassignment {
        ALLOWED,
        REFUSED
    }

    /** Assigns further addresses to an interface. A secondary one of another interface comes with its Elastic IP. */
    public void assign(EniId id, List<String> addresses, Reassignment reassignment) {
        Subnet subnet = region.subnets().get(region.interfaces().get(id).subnet());
        for (String address : addresses) {
            String ip = checked(subnet, address);
            Optional<NetworkInterface> holder = holder(subnet, ip);
            if (reassignment == Reassignment.REFUSED || holder.isEmpty()) {
                free(subnet, ip);
                add(id, ip);
            } else if (!holder.get().id().equals(id)) {
                take(holder.get(), ip);
                add(id, ip);
                region.addresses().moved(holder.get().id(), id, ip);
            }
        }
    }

    /** Assigns the next free addresses of the subnet, and returns them. */
    public List<String> assign(EniId id, int count) {
        Subnet subnet = region.subnets().get(region.interfaces().get(id).subnet());
        List<String> assigned = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            String ip = nextFree(subnet);
            add(id, ip);
            assigned.add(ip);
        }
        return assigned;
    }

    /** Takes secondary addresses from an interface. */
    public void unassign(EniId id, List<String> addresses) {
        for (String ip : addresses) {
            NetworkInterface eni = region.interfaces().get(id);
            if (!eni.privateIps().contains(ip)) {
                throw AwsError.invalidValue("Some of the specified addresses are not assigned to interface " + id);
            }
            take(eni, ip);
            region.addresses().unassigned(id, ip);
        }
    }

    private void add(EniId id, String ip) {
        NetworkInterface eni = region.interfaces().get(id);
        List<String> ips = new ArrayList<>(eni.privateIps());
        ips.add(ip);
        region.networking().put(eni.withPrivateIps(ips));
    }

    private void take(NetworkInterface eni, String ip) {
        if (eni.primaryIp().equals(ip)) {
            throw AwsError.invalidValue("The address " + ip + " is the primary one of interface " + eni.id());
        }
        region.networking()
                .put(eni.withPrivateIps(
                        eni.privateIps().stream().filter(it -> !it.equals(ip)).toList()));
    }

    /** The address in AWS's form; AWS's error if it cannot be used. */
    String free(Subnet subnet, String address) {
        String ip = checked(subnet, address);
        if (holder(subnet, ip).isPresent()) {
            throw AwsError.badRequest("InvalidIPAddress.InUse", "The specified address is already in use.");
        }
        return ip;
    }

    private static String checked(Subnet subnet, String text) {
        IPAddress address = Cidr.address(text);
        IPAddress block = subnet.cidr().block();
        if (!block.contains(address)) {
            throw AwsError.invalidValue("Address " + address + " does not fall within the subnet's address range");
        }
        BigInteger fromStart = address.getValue().subtract(block.getLower().getValue());
        if (fromStart.intValue() < RESERVED_AT_START
                || fromStart.equals(block.getCount().subtract(BigInteger.ONE))) {
            throw AwsError.invalidValue("Address " + address + " is in subnet's reserved address range");
        }
        return address.toCanonicalString();
    }

    /** The first address that no interface has. */
    String nextFree(Subnet subnet) {
        Iterator<? extends IPAddress> hosts = subnet.cidr().block().withoutPrefixLength().stream()
                .skip(RESERVED_AT_START)
                .iterator();
        while (hosts.hasNext()) {
            String ip = hosts.next().toCanonicalString();
            if (hosts.hasNext() && holder(subnet, ip).isEmpty()) {
                return ip;
            }
        }
        throw AwsError.badRequest(
                "InsufficientFreeAddressesInSubnet", "The subnet " + subnet.id() + " has no free addresses.");
    }

    /** How many addresses of the subnet an interface could still get. */
    public int left(Subnet subnet) {
        int used = region.interfaces().all().stream()
                .filter(eni -> eni.subnet().equals(subnet.id()))
                .mapToInt(eni -> eni.privateIps().size())
                .sum();
        return subnet.cidr().block().getCount().intValue() - RESERVED - used;
    }

    private Optional<NetworkInterface> holder(Subnet subnet, String ip) {
        return region.interfaces().all().stream()
                .filter(eni ->
                        eni.vpc().equals(subnet.vpc()) && eni.privateIps().contains(ip))
                .findFirst();
    }
}

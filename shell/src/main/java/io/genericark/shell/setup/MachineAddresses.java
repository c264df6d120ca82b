package io.genericark.shell.setup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The addresses of this machine's network interfaces, those of the first interface first. */
public record MachineAddresses(List<Local> all) {
    public MachineAddresses {
        all = List.copyOf(all);
    }

    /** An address of an interface. */
    public record Local(String networkInterface, InetAddress address) {
        String text() {
            return address.getHostAddress() + " (" + networkInterface + ")";
        }
    }

    /** Reads this machine's current addresses. */
    public static MachineAddresses read() {
        try {
            return new MachineAddresses(NetworkInterface.networkInterfaces()
                    .filter(MachineAddresses::isUp)
                    .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
                    .flatMap(each -> each.inetAddresses()
                            .sorted(Comparator.comparing(Inet6Address.class::isInstance))
                            .map(address -> new Local(each.getName(), address)))
                    .toList());
        } catch (SocketException e) {
            throw new UncheckedIOException("the network interfaces cannot be listed", e);
        }
    }

    private static boolean isUp(NetworkInterface each) {
        try {
            return each.isUp();
        } catch (IOException e) {
            return false; // it has just gone
        }
    }

    /** Whether this machine has the address. Linux answers on every loopback address, whether an interface lists it or not. */
    boolean has(InetAddress address) {
        return address.isLoopbackAddress()
                || all.stream().anyMatch(each -> each.address().equals(address));
    }

    /** The addresses that other machines may reach: neither loopback nor link-local ones. */
    List<Local> reachable() {
        return all.stream()
                .filter(each ->
                        !each.address().isLoopbackAddress() && !each.address().isLinkLocalAddress())
                .toList();
    }

    /** The address that other machines most probably use. */
    Optional<String> first() {
        return reachable().stream().findFirst().map(each -> each.address().getHostAddress());
    }

    /** What this machine has, as the end of a sentence. */
    public String text() {
        var reachable = reachable();
        return reachable.isEmpty()
                ? "no address but loopback"
                : reachable.stream().map(Local::text).collect(Collectors.joining(", "));
    }
}

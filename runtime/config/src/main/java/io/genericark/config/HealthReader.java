package io.genericark.config;

import io.genericark.core.Message;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;

/** Reads the hosts and the units of {@code ark.health}. Asks neither a name service nor systemd. */
final class HealthReader {
    static final String PING = "ark.health.ping";
    static final String UNITS = "ark.health.units";

    private HealthReader() {}

    static List<List<PingHost>> ping(Values values) {
        List<List<PingHost>> entries = new ArrayList<>();
        for (String entry : values.texts(PING)) {
            List<PingHost> hosts = new ArrayList<>();
            for (String word : entry.strip().split("\\s+", -1)) {
                PingHost.parse(word).ifPresentOrElse(hosts::add, () -> refuseWord(values, word));
            }
            hosts.forEach(host -> host.address().ifPresent(address -> check(values, host, address)));
            entries.add(List.copyOf(hosts));
        }
        return entries;
    }

    private static void refuseWord(Values values, String word) {
        values.error(
                PING,
                Message.of("{} contains '{}'", PING, word),
                Message.of("that is neither an IP address nor a host name"),
                Message.of(
                        "separate the hosts of one entry by spaces, without ports, such as [\"10.0.0.1\", \"10.0.1.1 10.0.1.2\"]"));
    }

    private static void check(Values values, PingHost host, InetAddress address) {
        boolean needsZone = address instanceof Inet6Address && address.isLinkLocalAddress();
        if (address.isAnyLocalAddress()
                || address.isMulticastAddress()
                || address.getHostAddress().equals("255.255.255.255")) {
            values.error(
                    PING,
                    Message.of("{} contains '{}'", PING, host.text()),
                    Message.of("that is not the address of one host"),
                    Message.of("name a host that answers a ping, such as the gateway"));
        } else if (needsZone == host.zone().isEmpty()) {
            values.error(
                    PING,
                    Message.of("{} contains '{}'", PING, host.text()),
                    Message.of("a link-local IPv6 address needs an interface, and no other address takes one"),
                    Message.of("write it like \"fe80::1%eth0\" or \"2001:db8::1\""));
        }
    }

    /** Validates the configured systemd units, and returns their full names without duplicates. */
    static List<String> units(Values values) {
        List<String> names = values.texts(UNITS);
        for (String name : names) {
            if (!UnitNames.isOneUnit(name)) {
                values.error(
                        UNITS,
                        Message.of("{} contains '{}'", UNITS, name),
                        Message.of("that is not the name of one unit"),
                        Message.of(
                                "write one unit in each entry, without wildcards, such as [\"chronyd\", \"getty@tty1.service\"]"));
            }
        }
        return names.stream().map(UnitNames::full).distinct().toList();
    }
}

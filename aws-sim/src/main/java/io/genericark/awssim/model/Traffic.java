package io.genericark.awssim.model;

import java.util.Map;

/**
 * A protocol with a range of ports, as rules of security groups and network ACLs have it.
 *
 * @param protocol the number of an IP protocol, or {@link #ANY}
 */
public record Traffic(int protocol, int fromPort, int toPort) {
    public static final int ANY = -1;
    public static final int TCP = 6;
    public static final int UDP = 17;
    public static final Traffic ALL = new Traffic(ANY, ANY, ANY);

    private static final int LAST_PORT = 65_535;
    private static final Map<String, Integer> NAMES = Map.of("icmp", 1, "tcp", TCP, "udp", UDP, "icmpv6", 58);

    public Traffic {
        if (hasPorts(protocol) && (fromPort < 0 || toPort < fromPort || toPort > LAST_PORT)) {
            throw AwsError.invalidValue(
                    "Invalid value for portRange. Must specify both from and to ports with TCP/UDP.");
        }
    }

    public static Traffic tcp(int port) {
        return new Traffic(TCP, port, port);
    }

    public static Traffic udp(int port) {
        return new Traffic(UDP, port, port);
    }

    /** Reads a protocol by its name or number; other protocols than TCP and UDP have no ports. */
    public static Traffic of(String protocol, int fromPort, int toPort) {
        if (!NAMES.containsKey(protocol) && !protocol.matches("-1|[0-9]{1,3}")) {
            throw AwsError.invalidValue("Invalid value '" + protocol + "' for IP protocol. Unknown protocol.");
        }
        int number = NAMES.containsKey(protocol) ? NAMES.get(protocol) : Integer.parseInt(protocol);
        return hasPorts(number) ? new Traffic(number, fromPort, toPort) : new Traffic(number, ANY, ANY);
    }

    private static boolean hasPorts(int protocol) {
        return protocol == TCP || protocol == UDP;
    }

    public boolean hasPorts() {
        return hasPorts(protocol);
    }

    /** The protocol as security groups write it. */
    public String protocolName() {
        return NAMES.entrySet().stream()
                .filter(name -> name.getValue() == protocol)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(String.valueOf(protocol));
    }

    public boolean contains(Traffic other) {
        return protocol == ANY || (protocol == other.protocol && fromPort <= other.fromPort && other.toPort <= toPort);
    }
}

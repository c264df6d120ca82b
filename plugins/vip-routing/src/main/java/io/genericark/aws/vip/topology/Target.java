package io.genericark.aws.vip.topology;

import io.genericark.aws.network.EniId;
import java.util.List;

/** The target of a VPC route. */
public sealed interface Target {

    /** Parses the result of {@code toString}. */
    public static Target parse(String text) {
        if (text.equals(Local.TEXT)) {
            return new Local();
        }
        if (text.startsWith("eni-")) {
            return new Eni(new EniId(text));
        }
        if (text.startsWith("vpce-")) {
            return new Endpoint(text);
        }
        return text.startsWith("tgw-") ? new Tgw(new TgwId(text)) : new Other(text);
    }

    /** The route leads into the VPC itself. */
    record Local() implements Target {
        private static final String TEXT = "local";

        @Override
        public String toString() {
            return TEXT;
        }
    }

    /** The route leads to a network interface. */
    public record Eni(EniId id) implements Target {
        @Override
        public String toString() {
            return id.value();
        }
    }

    /** The route leads to a transit gateway. */
    public record Tgw(TgwId id) implements Target {
        @Override
        public String toString() {
            return id.value();
        }
    }

    /**
     * The route leads to a VPC endpoint: one of Network Firewall or a Gateway Load Balancer, or one for the prefix list of
     * an AWS service.
     */
    public record Endpoint(String id) implements Target {
        @Override
        public String toString() {
            return id;
        }
    }

    /**
     * The route leads to anything else: an internet, NAT or virtual private gateway, a VPC peering, a core network of Cloud
     * WAN.
     *
     * @param id as AWS writes it
     */
    public record Other(String id) implements Target {
        private static final List<String> EXITS =
                List.of("igw-", "eigw-", "nat-", "vgw-", "pcx-", "cagw-", "lgw-", "i-");

        private static final List<String> INTERNET = List.of("igw-", "eigw-", "nat-");

        /** Whether it is a way to the internet, not to other private networks. */
        public boolean isInternet() {
            return INTERNET.stream().anyMatch(id::startsWith);
        }

        /** Whether it is a NAT gateway, which sends packets on from its own subnet. */
        public boolean isNatGateway() {
            return id.startsWith("nat-");
        }

        /** Whether it is of a kind that is known not to lead to a VIP. A core network may, and so may a kind that AWS adds later. */
        public boolean isExit() {
            return EXITS.stream().anyMatch(id::startsWith);
        }

        @Override
        public String toString() {
            return id;
        }
    }
}

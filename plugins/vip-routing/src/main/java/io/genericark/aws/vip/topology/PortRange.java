package io.genericark.aws.vip.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A protocol with a range of ports, both ends included. */
public record PortRange(Protocol protocol, int from, int to) {
    public static final int LAST = 65_535;

    private static final Pattern TEXT = Pattern.compile("(?:([a-z]+)/)?([0-9]{1,5})(?:-([0-9]{1,5}))?");

    /** What a rule applies to. */
    public enum Protocol {
        TCP,
        UDP,
        ALL,
        /** Any other protocol, such as ICMP, which is never the traffic of a service. */
        OTHER;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Checks the ports.
     *
     * @throws IllegalArgumentException if they are no range
     */
    public PortRange {
        if (from < 0 || to < from || to > LAST) {
            throw new IllegalArgumentException(from + "-" + to + " is not a range of ports within 0-" + LAST);
        }
    }

    /**
     * Reads the ports of a service: {@code 5432}, {@code udp/514}, {@code tcp/30000-30100}.
     *
     * @throws IllegalArgumentException with a message for the operator if it is anything else
     */
    public static PortRange ofService(String text) {
        return read(text.toLowerCase(Locale.ROOT))
                .filter(range -> range.protocol == Protocol.TCP || range.protocol == Protocol.UDP)
                .orElseThrow(() -> notAPort(text));
    }

    /** Reads the result of {@link #toString}. */
    public static PortRange parse(String text) {
        return read(text).orElseThrow(() -> notAPort(text));
    }

    private static Optional<PortRange> read(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String name = Objects.requireNonNullElse(parts.group(1), "tcp");
        int from = Integer.parseInt(String.valueOf(parts.group(2)));
        int to = parts.group(3) == null ? from : Integer.parseInt(String.valueOf(parts.group(3)));
        return Stream.of(Protocol.values())
                .filter(protocol -> protocol.word().equals(name) && from <= to && to <= LAST)
                .findFirst()
                .map(protocol -> new PortRange(protocol, from, to));
    }

    private static IllegalArgumentException notAPort(String text) {
        return new IllegalArgumentException("\"" + text + "\" is not a port, such as 5432, udp/514 or tcp/30000-30100");
    }

    /** The part of these ports that a rule applies to. */
    public Optional<PortRange> within(PortRange rule) {
        boolean meets =
                (rule.protocol == Protocol.ALL || rule.protocol == protocol) && rule.from <= to && from <= rule.to;
        return meets
                ? Optional.of(new PortRange(protocol, Math.max(from, rule.from), Math.min(to, rule.to)))
                : Optional.empty();
    }

    /** What is left without a part of these ports. */
    public List<PortRange> without(PortRange part) {
        List<PortRange> left = new ArrayList<>();
        if (from < part.from) {
            left.add(new PortRange(protocol, from, part.from - 1));
        }
        if (part.to < to) {
            left.add(new PortRange(protocol, part.to + 1, to));
        }
        return left;
    }

    @Override
    public String toString() {
        return protocol.word() + "/" + from + (from == to ? "" : "-" + to);
    }
}

package io.genericark.config;

import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One word of {@code ark.health.ping}: a host name, or an address.
 *
 * @param address empty for a host name
 * @param zone the interface after the {@code %} of a link-local IPv6 address; otherwise empty
 */
public record PingHost(String text, Optional<InetAddress> address, String zone) {
    /** Matches a host name. Its last label must not be a number, so that a mistyped address does not pass as a name. */
    private static final Pattern NAME = Pattern.compile("(\\w[-\\w]{0,62}\\.)*(?!\\d+\\.?$)\\w[-\\w]{0,62}\\.?");

    /** Matches an IPv4 address, but not its short and octal forms, which programs read differently. */
    private static final Pattern IPV4 = Pattern.compile("((0|[1-9]\\d{0,2})\\.){3}(0|[1-9]\\d{0,2})");

    private static final Pattern IPV6 = Pattern.compile("[\\p{XDigit}.]*:[\\p{XDigit}:.]+(%[-\\w.]{1,15})?");

    /** Parses an IP address or a host name; empty if the text is neither. Never asks a name service. */
    public static Optional<PingHost> parse(String text) {
        if (!IPV4.matcher(text).matches() && !IPV6.matcher(text).matches()) {
            return Optional.of(new PingHost(text, Optional.empty(), ""))
                    .filter(_ -> NAME.matcher(text).matches());
        }
        var parts = text.split("%", 2);
        try {
            var address = InetAddress.ofLiteral(parts[0]);
            return Optional.of(new PingHost(text, Optional.of(address), parts.length == 2 ? parts[1] : ""));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}

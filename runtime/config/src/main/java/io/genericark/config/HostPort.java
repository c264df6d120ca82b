package io.genericark.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A host name or address, and a port; {@code host:port}, or {@code [address]:port} for IPv6. */
public record HostPort(String host, int port) {
    private static final Pattern SYNTAX = Pattern.compile("(?:\\[([0-9a-fA-F:.%\\w]+)]|([^:\\[\\]\\s]+)):(\\d{1,5})");

    /** Converts a socket address without asking a name service. */
    public static HostPort of(InetSocketAddress address) {
        return new HostPort(address.getHostString(), address.getPort());
    }

    /** Parses a host with an optional port; {@code port} is the default. */
    public static HostPort parse(String text, int port) {
        boolean isAddress;
        try {
            InetAddress.ofLiteral(text);
            isAddress = true;
        } catch (IllegalArgumentException e) {
            isAddress = false;
        }
        if (isAddress && text.startsWith("[")) {
            return new HostPort(text.substring(1, text.length() - 1), port);
        }
        return isAddress || (!text.isBlank() && text.indexOf(':') < 0) ? new HostPort(text, port) : parse(text);
    }

    /**
     * Reads {@code host:port}.
     *
     * @throws IllegalArgumentException when the text is anything else
     */
    public static HostPort parse(String text) {
        Matcher matcher = SYNTAX.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + text + "' is not host:port (IPv6: [address]:port)");
        }
        String host = matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
        int port = Integer.parseInt(String.valueOf(matcher.group(3)));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port in '" + text + "' must be 1 to 65535");
        }
        return new HostPort(String.valueOf(host), port);
    }

    /** Converts this to a socket address. The host must be a numeric address: no name service is asked. */
    public InetSocketAddress numeric() {
        InetAddress address;
        try {
            address = InetAddress.ofLiteral(host);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + host + "' is not a numeric address; heartbeats must not depend on DNS", e);
        }
        if (address.isAnyLocalAddress()) {
            throw new IllegalArgumentException("peers cannot send to '" + host + "'");
        }
        return new InetSocketAddress(address, port);
    }

    /** A copy that is equal for all spellings of one numeric address. A host name stays as it is. */
    public HostPort normalized() {
        try {
            return new HostPort(InetAddress.ofLiteral(host).getHostAddress(), port);
        } catch (IllegalArgumentException isName) {
            return this;
        }
    }

    @Override
    public String toString() {
        return host.contains(":") ? "[" + host + "]:" + port : host + ":" + port;
    }
}

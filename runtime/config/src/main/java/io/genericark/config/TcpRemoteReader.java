package io.genericark.config;

import java.util.ArrayList;
import java.util.List;

/** Reads {@code ark.tcp-remote}, the hosts by which a node tests whether it is cut off. */
final class TcpRemoteReader {
    private static final String AT = "ark.tcp-remote";

    private TcpRemoteReader() {}

    static List<HostPort> read(Values values) {
        List<HostPort> hosts = new ArrayList<>();
        for (String text : values.texts(AT)) {
            try {
                hosts.add(HostPort.parse(text));
            } catch (IllegalArgumentException e) {
                values.findings()
                        .error(
                                values.where(AT),
                                AT + ": " + e.getMessage(),
                                "the node connects to this address",
                                "write for example [\"10.0.0.1:443\", \"10.0.1.1:443\"]");
            }
        }
        return hosts;
    }
}

package io.genericark.node.network;

import io.genericark.config.HostPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** Whether a host can be reached over TCP. A refused connection is an answer, too. */
final class TcpProbe {
    private static final Duration WITHIN = Duration.ofSeconds(2);

    private TcpProbe() {}

    /** Blocks for two seconds at most, and for the name service. */
    static boolean answers(HostPort host) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host.host(), host.port()), (int) WITHIN.toMillis());
            return true;
        } catch (ConnectException e) {
            return String.valueOf(e.getMessage()).contains("refused");
        } catch (IOException e) {
            return false;
        }
    }
}

package io.genericark.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;

/** Whether a host can be reached over TCP. A refused connection is an answer, too. */
public final class TcpProbe {
    private TcpProbe() {}

    /** Blocks for this long at most, and for the name service. */
    public static boolean answers(String host, int port, Duration within) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, port), (int) within.toMillis());
            return true;
        } catch (IOException e) {
            return SystemErrors.isRefused(e);
        }
    }
}

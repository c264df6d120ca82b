package io.genericark.consensus;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Carries connections to a peer. A dead connection loses its bytes, and neither end is told. */
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final InetSocketAddress target;
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final Set<Socket> dead = ConcurrentHashMap.newKeySet();
    private volatile boolean cut;

    Relay(InetSocketAddress target) throws IOException {
        this.target = target;
        Thread.ofVirtual().start(this::accept);
    }

    InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getLocalPort());
    }

    boolean wasUsed() {
        return !sockets.isEmpty();
    }

    /** The existing connections are dead from now on; new ones work. */
    void loseConnections() {
        dead.addAll(sockets);
    }

    /** All connections are dead from now on, also new ones. */
    void cut() {
        cut = true;
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                connect(server.accept());
            } catch (IOException closed) {
                // this relay is closing
            }
        }
    }

    private void connect(Socket caller) throws IOException {
        try {
            Socket called = new Socket(target.getHostString(), target.getPort());
            sockets.addAll(List.of(caller, called));
            Thread.ofVirtual().start(() -> pump(caller, called));
            Thread.ofVirtual().start(() -> pump(called, caller));
        } catch (IOException notListeningYet) {
            caller.close();
        }
    }

    private void pump(Socket from, Socket to) {
        byte[] buffer = new byte[8192];
        try {
            for (int n = from.getInputStream().read(buffer);
                    n >= 0;
                    n = from.getInputStream().read(buffer)) {
                if (!cut && !dead.contains(from)) {
                    to.getOutputStream().write(buffer, 0, n);
                }
            }
        } catch (IOException closed) {
            // the other direction ends as well
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket each : sockets) {
            each.close();
        }
    }
}

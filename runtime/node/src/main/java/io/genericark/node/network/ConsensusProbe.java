package io.genericark.node.network;

import io.genericark.keys.ClusterKeys;
import io.genericark.keys.PeerTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Tries whether the consensus of a node of this cluster answers at an address: connects, and shakes hands with the cluster key. Blocks. */
final class ConsensusProbe {
    private static final int TIMEOUT_MILLIS = 5_000;

    private ConsensusProbe() {}

    /** Tries a TLS handshake with a peer's consensus port, and returns why it failed; empty on success. */
    static Optional<String> failure(InetSocketAddress address, ClusterKeys keys) {
        try (var socket = (SSLSocket) context(keys).getSocketFactory().createSocket()) {
            var parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.connect(new InetSocketAddress(address.getHostString(), address.getPort()), TIMEOUT_MILLIS);
            socket.startHandshake();
            // The server speaks first in HTTP/2, and only after it has accepted the certificate of this node.
            return socket.getInputStream().read() < 0 ? Optional.of("the connection was closed") : Optional.empty();
        } catch (UnknownHostException e) {
            return Optional.of("the name is unknown");
        } catch (IOException | GeneralSecurityException e) {
            return Optional.of(Objects.requireNonNullElseGet(e.getMessage(), e::toString));
        }
    }

    private static SSLContext context(ClusterKeys keys) throws GeneralSecurityException {
        var tls = PeerTls.of(keys);
        var context = SSLContext.getInstance("TLSv1.3");
        context.init(new KeyManager[] {tls.keyManager()}, new TrustManager[] {tls.trustManager()}, null);
        return context;
    }
}

package io.genericark.keys;

import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** Both halves of mutual TLS between the nodes of one cluster. */
public record PeerTls(X509ExtendedKeyManager keyManager, X509ExtendedTrustManager trustManager) {
    /**
     * Follows the keys in force: each new connection presents and requires a certificate issued with the current ones.
     */
    public static PeerTls of(ClusterKeys keys) {
        return new PeerTls(new NodeKeyManager(keys), new PeerTrustManager(keys));
    }
}

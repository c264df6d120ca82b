package io.genericark.keys;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Trusts exactly the certificates that were issued with a cluster key in force, whatever their names and dates.
 *
 * <p>No session is resumed: a resumed one skips this check, and would outlive the key that it started with.
 */
final class PeerTrustManager extends X509ExtendedTrustManager {
    private final ClusterKeys keys;

    PeerTrustManager(ClusterKeys keys) {
        this.keys = keys;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        if (chain.length == 0 || !keys.vouchFor(chain[0])) {
            throw new CertificateException("the peer's certificate was not issued with a cluster key of this node");
        }
    }

    private void check(X509Certificate[] chain, @Nullable SSLEngine engine) throws CertificateException {
        check(chain);
        if (engine != null) {
            engine.getHandshakeSession().invalidate();
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain, engine);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable SSLEngine engine)
            throws CertificateException {
        check(chain, engine);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, @Nullable Socket socket)
            throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(chain);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

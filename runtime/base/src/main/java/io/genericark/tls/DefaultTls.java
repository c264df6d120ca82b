package io.genericark.tls;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/** The default TLS context of a process: as Java's own, but it trusts the {@link Authorities} of the machine. Thread-safe. */
public final class DefaultTls extends SSLContextSpi {
    private final Supplier<Authorities> authorities;
    private @Nullable Started started; // guarded by this

    private record Started(SSLContext context, ServerTrust trust) {}

    private DefaultTls(Supplier<Authorities> authorities) {
        this.authorities = authorities;
    }

    /** Applies to every client that this process creates from now on. Reads no file before the first TLS connection. */
    public static void install() {
        SSLContext.setDefault(context(Authorities::ofThisMachine));
    }

    static SSLContext context(Supplier<Authorities> authorities) {
        var provider = new Provider("GenericArk", "1", "trusts the certificate authorities of the machine") {
            private static final long serialVersionUID = 1L;
        };
        return new SSLContext(new DefaultTls(authorities), provider, "Default") {};
    }

    private synchronized Started started() {
        if (started == null) {
            try {
                var trust = new ServerTrust(authorities.get());
                var context = SSLContext.getInstance("TLS");
                context.init(clientKeys(), new TrustManager[] {trust}, null);
                started = new Started(context, trust);
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("TLS cannot be set up; check javax.net.ssl.keyStore: " + e, e);
            }
        }
        return started;
    }

    /** Reads the authorities now, so that a warm-up saves the first handshake that time. */
    private SSLContext forConnection() {
        var now = started();
        now.trust().load();
        return now.context();
    }

    /**
     * The key managers for the client certificate that the {@code javax.net.ssl.keyStore} properties name, as in Java's
     * default context.
     */
    private static KeyManager[] clientKeys() throws GeneralSecurityException, IOException {
        var file = Objects.requireNonNullElse(System.getProperty("javax.net.ssl.keyStore"), "");
        if (file.isEmpty()) {
            return new KeyManager[0];
        }
        var type =
                Objects.requireNonNullElse(System.getProperty("javax.net.ssl.keyStoreType"), KeyStore.getDefaultType());
        var provider = Objects.requireNonNullElse(System.getProperty("javax.net.ssl.keyStoreProvider"), "");
        var text = Objects.requireNonNullElse(System.getProperty("javax.net.ssl.keyStorePassword"), "");
        var password = text.isEmpty() ? null : text.toCharArray();
        var store = provider.isEmpty() ? KeyStore.getInstance(type) : KeyStore.getInstance(type, provider);
        try (InputStream in = file.equals("NONE") ? null : Files.newInputStream(Path.of(file))) {
            store.load(in, password);
        }
        var factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, type.equals("PKCS11") ? null : password);
        return factory.getKeyManagers();
    }

    @Override
    protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random)
            throws KeyManagementException {
        throw new KeyManagementException("the default context is initialized automatically");
    }

    @Override
    protected SSLSocketFactory engineGetSocketFactory() {
        return forConnection().getSocketFactory();
    }

    @Override
    protected SSLServerSocketFactory engineGetServerSocketFactory() {
        return started().context().getServerSocketFactory();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine() {
        return forConnection().createSSLEngine();
    }

    @Override
    protected SSLEngine engineCreateSSLEngine(String host, int port) {
        return forConnection().createSSLEngine(host, port);
    }

    @Override
    protected SSLSessionContext engineGetServerSessionContext() {
        return Objects.requireNonNull(started().context().getServerSessionContext());
    }

    @Override
    protected SSLSessionContext engineGetClientSessionContext() {
        return Objects.requireNonNull(started().context().getClientSessionContext());
    }

    @Override
    protected SSLParameters engineGetDefaultSSLParameters() {
        return started().context().getDefaultSSLParameters();
    }

    @Override
    protected SSLParameters engineGetSupportedSSLParameters() {
        return started().context().getSupportedSSLParameters();
    }
}

package io.genericark.tls;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Java's checks of a certificate, against the {@link Authorities}. Reads them again when a file has changed. Thread-safe; blocks. */
final class ServerTrust extends X509ExtendedTrustManager {
    private final Authorities authorities;
    private @Nullable Loaded loaded; // guarded by this

    /** @param checks empty if the files have no authority */
    private record Loaded(
            Map<Authorities.Source, Long> changeTimes, String files, Optional<X509ExtendedTrustManager> checks) {}

    private interface Check {
        void by(X509ExtendedTrustManager checks) throws CertificateException;
    }

    ServerTrust(Authorities authorities) {
        this.authorities = authorities;
    }

    void load() {
        var _ = current();
    }

    private synchronized Loaded current() {
        var sources = authorities.sources();
        var changeTimes = sources.stream()
                .collect(Collectors.toMap(
                        source -> source, source -> source.file().toFile().lastModified()));
        if (loaded == null || !loaded.changeTimes().equals(changeTimes)) {
            loaded = read(sources, changeTimes);
        }
        return loaded;
    }

    private static Loaded read(List<Authorities.Source> sources, Map<Authorities.Source, Long> changeTimes) {
        var all = new HashSet<Certificate>();
        var files = new ArrayList<String>();
        var isComplete = true;
        for (var source : sources) {
            try {
                all.addAll(source.read());
                files.add(source.file().toString());
            } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
                files.add(source.file() + ", which cannot be read: " + e);
                isComplete = false;
            }
        }
        return new Loaded(
                isComplete ? changeTimes : Map.of(), // the next connection tries again
                String.join("; ", files),
                all.isEmpty() ? Optional.empty() : Optional.of(trusting(all)));
    }

    private static X509ExtendedTrustManager trusting(Set<Certificate> all) {
        try {
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (var certificate : all) {
                store.setCertificateEntry(Integer.toString(store.size()), certificate);
            }
            var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init(store);
            return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the Java runtime cannot check certificates", e);
        }
    }

    private void check(Check check) throws UntrustedServerException {
        var now = current();
        var checks =
                now.checks().orElseThrow(() -> new UntrustedServerException("no authority is trusted", now.files()));
        try {
            check.by(checks);
        } catch (CertificateException e) {
            var refusal = new UntrustedServerException(innermostMessage(e), now.files());
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    /** The message of the root cause. The outer messages only repeat it with the names of classes. */
    private static String innermostMessage(Throwable failure) {
        var cause = failure.getCause();
        return cause == null ? Objects.toString(failure.getMessage(), failure.toString()) : innermostMessage(cause);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(checks -> checks.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(checks -> checks.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(checks -> checks.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(checks -> checks.checkClientTrusted(chain, type));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(checks -> checks.checkClientTrusted(chain, type, socket));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(checks -> checks.checkClientTrusted(chain, type, engine));
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return current()
                .checks()
                .map(X509ExtendedTrustManager::getAcceptedIssuers)
                .orElse(new X509Certificate[0]);
    }
}

package io.genericark.kithost.calls;

import io.genericark.api.KitException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Creates the clients of {@code ctx.http} and {@code fetch}. They speak HTTP/1.1, and follow no redirects. */
final class HttpClients {
    private static final String PEM = "-----BEGIN CERTIFICATE-----";
    private static final int MAX_FILE_BYTES = 1024 * 1024;

    private HttpClients() {}

    /** A client that trusts the certificate authorities of the machine and of Java. */
    static HttpClient usual() {
        return builder().build();
    }

    /**
     * A client that trusts only the given certificates.
     *
     * @param ca certificates as PEM text, or the absolute path of a file that has them
     */
    static HttpClient trusting(String ca) throws KitException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate :
                    CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(bytes(ca)))) {
                trusted.setCertificateEntry("ca-" + trusted.size(), certificate);
            }
            if (trusted.size() == 0) {
                throw unusable(ca, "it is empty");
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext tls = SSLContext.getInstance("TLS");
            tls.init(null, trust.getTrustManagers(), null);
            return builder().sslContext(tls).build();
        } catch (GeneralSecurityException e) {
            throw unusable(ca, "it has no readable certificate");
        } catch (IOException e) {
            throw unusable(ca, "the file cannot be read");
        }
    }

    private static byte[] bytes(String ca) throws KitException, IOException {
        if (ca.contains(PEM)) {
            return ca.getBytes(StandardCharsets.UTF_8);
        }
        if (!isPath(ca) || !Files.isRegularFile(Path.of(ca))) {
            throw unusable(
                    ca, isPath(ca) ? "there is no such file" : "it is neither a certificate nor an absolute path");
        }
        try (InputStream file = Files.newInputStream(Path.of(ca))) {
            return file.readNBytes(MAX_FILE_BYTES);
        }
    }

    private static boolean isPath(String ca) {
        return !ca.contains("\n") && Path.of(ca).isAbsolute();
    }

    /** Shows only a path, because other text may be a private key that was passed by mistake. */
    private static KitException unusable(String ca, String why) {
        return new KitException(
                KitException.Kind.DENIED,
                "the option ca" + (isPath(ca) ? " (" + ca + ")" : "") + " cannot be used",
                why,
                "give the absolute path of a certificate in PEM format, or its text");
    }

    private static HttpClient.Builder builder() {
        return HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .executor(Executors.newVirtualThreadPerTaskExecutor());
    }
}

package io.genericark.text;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/** A file with X.509 certificates, in PEM or DER. */
public final class CertificateFile {
    private CertificateFile() {}

    /**
     * Reads its certificates; at least one. Blocks.
     *
     * @throws IOException with a message that begins with the file
     */
    public static List<X509Certificate> read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " does not exist, or cannot be read");
        }
        try (var in = Files.newInputStream(file)) {
            var all = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (all.isEmpty()) {
                throw new IOException(file + " has no certificate");
            }
            return all.stream().map(X509Certificate.class::cast).toList();
        } catch (CertificateException e) {
            throw new IOException(file + " is not a certificate in PEM or DER", e);
        }
    }
}

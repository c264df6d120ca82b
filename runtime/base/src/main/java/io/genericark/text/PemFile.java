package io.genericark.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads certificates and private keys. A file may have both, and any text between them. The message of each {@link IOException} begins
 * with the file. Blocks on the file system.
 */
public final class PemFile {
    private static final long LARGEST_BYTES = 1 << 20;
    private static final Pattern BOUNDARY = Pattern.compile("(BEGIN|END) CERTIFICATE(?! REQUEST)");

    private static final class IncompleteException extends CertificateException {
        private static final long serialVersionUID = 1;
    }

    private PemFile() {}

    /** The certificates of a file in PEM or DER; at least one. */
    public static List<X509Certificate> certificates(Path file) throws IOException {
        try {
            var all = certificates(read(file));
            if (all.isEmpty()) {
                throw new IOException(file + " has no certificate");
            }
            return all;
        } catch (IncompleteException e) {
            throw new IOException(file + " has an incomplete certificate", e);
        } catch (CertificateException e) {
            throw new IOException(file + " is not a certificate in PEM or DER", e);
        }
    }

    /** All certificates in PEM text, or in DER. One that has lost its first or last line is an error. */
    public static List<X509Certificate> certificates(byte[] content) throws CertificateException {
        var blocks = certificateBlocks(content);
        var boundaries = BOUNDARY.matcher(new String(content, StandardCharsets.US_ASCII));
        if (boundaries.results().count() != 2L * blocks.size()) {
            throw new IncompleteException();
        }
        var all = new ArrayList<X509Certificate>();
        for (var encoded : blocks.isEmpty() ? List.of(content) : blocks) {
            CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(encoded))
                    .forEach(certificate -> all.add((X509Certificate) certificate));
        }
        return all;
    }

    /** The PEM text of each certificate, for a caller that skips those that it cannot use. */
    public static List<byte[]> certificateBlocks(byte[] content) {
        return block("CERTIFICATE")
                .matcher(new String(content, StandardCharsets.US_ASCII))
                .results()
                .map(block -> block.group().getBytes(StandardCharsets.US_ASCII))
                .toList();
    }

    /** The first private key of a file. */
    public static PrivateKey privateKey(Path file, String algorithm) throws IOException, GeneralSecurityException {
        var block = block("PRIVATE KEY").matcher(new String(read(file), StandardCharsets.US_ASCII));
        if (!block.find()) {
            throw new IOException(file + " has no unencrypted PKCS#8 key. Next: openssl pkey -in FILE -out NEW.pem");
        }
        return KeyFactory.getInstance(algorithm)
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(1))));
    }

    private static Pattern block(String label) {
        return Pattern.compile("-----BEGIN " + label + "-----([^-]*)-----END " + label + "-----");
    }

    private static byte[] read(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new IOException(file + " does not exist, or cannot be read");
        }
        if (Files.size(file) > LARGEST_BYTES) {
            throw new IOException(file + " is larger than 1 MiB, which is too large for a PEM file");
        }
        return Files.readAllBytes(file);
    }
}

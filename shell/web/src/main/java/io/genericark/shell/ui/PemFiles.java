package io.genericark.shell.ui;

import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A certificate with its chain and its private key, as PEM files. Every failure is a {@link CommandFailure}. */
public final class PemFiles {
    private static final Pattern KEY =
            Pattern.compile("-----BEGIN PRIVATE KEY-----([A-Za-z0-9+/=\\s]+)-----END PRIVATE KEY-----");
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\\s]+)-----END CERTIFICATE-----");
    private static final long LARGEST_BYTES = 1 << 20;

    private PemFiles() {}

    public static SSLContext serverContext(Path certificateFile, Path keyFile) {
        try {
            var chain = chain(certificateFile);
            var key = key(keyFile, chain.getFirst());
            if (!isPair(key, chain.getFirst())) {
                throw Exit.USAGE.failure(
                        "{} is not the key of the first certificate in {}. Next: check both paths",
                        keyFile,
                        certificateFile);
            }
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry("page", key, new char[0], chain.toArray(Certificate[]::new));
            var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, new char[0]);
            var context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw Exit.USAGE.failure("{} and {} cannot be used for TLS: {}", certificateFile, keyFile, Message.of(e));
        }
    }

    private static List<Certificate> chain(Path file) throws GeneralSecurityException {
        var chain = new ArrayList<Certificate>();
        for (var block = CERTIFICATE.matcher(read(file)); block.find(); ) {
            chain.add(CertificateFactory.getInstance("X.509")
                    .generateCertificate(
                            new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)))));
        }
        if (chain.isEmpty()) {
            throw Exit.USAGE.failure(
                    "{} has no PEM certificate. Next: openssl x509 -inform der -in FILE -out NEW.pem", file);
        }
        return chain;
    }

    private static PrivateKey key(Path file, Certificate certificate) throws GeneralSecurityException {
        var block = KEY.matcher(read(file));
        if (!block.find()) {
            throw Exit.USAGE.failure(
                    "{} has no unencrypted PKCS#8 key. Next: openssl pkey -in FILE -out NEW.pem", file);
        }
        return KeyFactory.getInstance(certificate.getPublicKey().getAlgorithm())
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(block.group(1))));
    }

    /** Whether the key belongs to the certificate. If not, the server would start, and every handshake would fail silently. */
    private static boolean isPair(PrivateKey key, Certificate certificate) throws GeneralSecurityException {
        var signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        signature.initSign(key);
        var signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        return signature.verify(signed);
    }

    private static String read(Path file) {
        try {
            if (Files.size(file) > LARGEST_BYTES) {
                throw Exit.USAGE.failure("{} is larger than 1 MiB, which is too large for a PEM file", file);
            }
            return TextFile.read(file);
        } catch (UnknownEncodingException e) {
            return ""; // not text, so it has no PEM block
        } catch (IOException e) {
            throw Exit.NOT_FOUND.failure("{} cannot be read: {}", file, e);
        }
    }
}

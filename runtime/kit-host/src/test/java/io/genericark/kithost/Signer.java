package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipFile;
import jdk.security.jarsigner.JarSigner;

/** A key that keytool has made, with the file of its self-signed certificate. */
record Signer(String name, PrivateKey key, Certificate certificate, Path file) {
    private static final String PASSWORD = "for-tests";

    /** @param start of the two days for which the certificate is valid, as keytool takes it */
    static Signer make(Path directory, String name, String start) throws Exception {
        var store = directory.resolve(name + ".p12");
        var command = new ArrayList<>(List.of(
                Path.of(String.valueOf(System.getProperty("java.home")), "bin", "keytool")
                        .toString(),
                "-keystore",
                store.toString()));
        command.addAll(List.of(("-J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -validity 2 -startdate " + start
                        + " -storepass " + PASSWORD + " -alias " + name + " -dname CN=" + name)
                .split(" ", -1)));
        var keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(keytool.waitFor()).as(output).isZero();
        var keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
        var certificate = Objects.requireNonNull(keys.getCertificate(name));
        return new Signer(
                name,
                (PrivateKey) Objects.requireNonNull(keys.getKey(name, PASSWORD.toCharArray())),
                certificate,
                Files.write(directory.resolve(name + ".der"), certificate.getEncoded()));
    }

    Path sign(Path jar) throws IOException, GeneralSecurityException {
        return sign(jar, "SHA-256", List.of(certificate));
    }

    /** Replaces the file. */
    Path sign(Path jar, String digest, List<Certificate> chain) throws IOException, GeneralSecurityException {
        var signed = jar.resolveSibling("signed.tmp");
        try (var in = new ZipFile(jar.toFile());
                var out = Files.newOutputStream(signed)) {
            new JarSigner.Builder(key, CertificateFactory.getInstance("X.509").generateCertPath(chain))
                    .signerName(name)
                    .digestAlgorithm(digest)
                    .build()
                    .sign(in, out);
        }
        return Files.move(signed, jar, StandardCopyOption.REPLACE_EXISTING);
    }
}

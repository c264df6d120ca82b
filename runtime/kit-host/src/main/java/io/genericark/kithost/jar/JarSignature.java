package io.genericark.kithost.jar;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that one trusted signer has signed a whole jar or zip. Blocks while it reads every entry.
 *
 * <p>The JDK rejects only a signed entry whose content has changed. It accepts entries that were added or removed, treats a signature with a
 * disabled algorithm as none, and does not validate the chain of a signer. So a signer counts by its own certificate alone.
 */
final class JarSignature {
    private static final Pattern SIGNATURE_FILE =
            Pattern.compile("META-INF/[^/]+\\.(SF|RSA|DSA|EC)", Pattern.CASE_INSENSITIVE);
    private static final String SIGN = "get a signed jar from its vendor, or sign it with jarsigner";
    private static final String ORIGINAL = "get the original file from its vendor";

    private JarSignature() {}

    /** The trusted certificates that have signed every entry; at least one. */
    static List<X509Certificate> signers(Path file, List<X509Certificate> trusted)
            throws UntrustedJarException, IOException {
        try (JarFile jar = new JarFile(file.toFile(), true)) {
            Map<String, List<X509Certificate>> byEntry = signersByEntry(jar);
            List<X509Certificate> all =
                    byEntry.values().stream().flatMap(List::stream).distinct().toList();
            if (all.isEmpty()) {
                throw unsigned(jar);
            }
            List<X509Certificate> known = all.stream().filter(trusted::contains).toList();
            if (known.isEmpty()) {
                throw new UntrustedJarException(
                        "it is signed by " + names(all) + ", whose certificate is not trusted",
                        "if you trust the signer, add its own certificate to ark.kits.trusted-certificates");
            }
            requireNothingRemoved(Objects.requireNonNull(jar.getManifest(), "it is signed"), byEntry.keySet());
            return ofEveryEntry(known, byEntry);
        } catch (SecurityException e) {
            throw changed(String.valueOf(e.getMessage()));
        }
    }

    /** Whether a jar's entry is part of its signature. Such a file cannot be signed itself, and no class is loaded from it. */
    static boolean isSignatureFile(String entry) {
        return SIGNATURE_FILE.matcher(entry).matches();
    }

    private static Map<String, List<X509Certificate>> signersByEntry(JarFile jar)
            throws UntrustedJarException, IOException {
        Map<String, List<X509Certificate>> byEntry = new LinkedHashMap<>();
        Set<String> names = new HashSet<>();
        for (JarEntry entry : Collections.list(jar.entries())) {
            String name = entry.getName();
            if (!names.add(name)) {
                throw changed(name + " is in it twice");
            }
            long bytes;
            try (var in = Objects.requireNonNull(jar.getInputStream(entry), "an existing entry")) {
                bytes = in.transferTo(OutputStream.nullOutputStream()); // the signers are known only afterwards
            }
            // the JDK signs no directory, but would load the class A from "A.class/"
            if (entry.isDirectory() ? bytes > 0 : !isSignatureFile(name)) {
                byEntry.put(name, certificates(entry));
            }
        }
        return byEntry;
    }

    private static List<X509Certificate> certificates(JarEntry entry) {
        CodeSigner[] signers = entry.getCodeSigners();
        return signers == null
                ? List.of()
                : Stream.of(signers)
                        .map(signer ->
                                signer.getSignerCertPath().getCertificates().getFirst())
                        .map(X509Certificate.class::cast)
                        .toList();
    }

    private static UntrustedJarException unsigned(JarFile jar) {
        return jar.stream().anyMatch(entry -> isSignatureFile(entry.getName()))
                ? new UntrustedJarException(
                        "its signature is damaged, or uses an algorithm that Java has disabled, such as SHA-1",
                        "have it signed again, with SHA-256 or better")
                : new UntrustedJarException(
                        "it is not signed, and this node loads only jars of ark.kits.trusted-certificates", SIGN);
    }

    private static void requireNothingRemoved(Manifest manifest, Set<String> entries) throws UntrustedJarException {
        for (var section : manifest.getEntries().entrySet()) {
            boolean isOfFile = section.getValue().keySet().stream()
                    .anyMatch(key -> key.toString().toUpperCase(Locale.ROOT).endsWith("-DIGEST"));
            if (isOfFile && !entries.contains(section.getKey())) {
                throw changed(section.getKey() + " was removed");
            }
        }
    }

    private static List<X509Certificate> ofEveryEntry(
            List<X509Certificate> known, Map<String, List<X509Certificate>> byEntry) throws UntrustedJarException {
        List<X509Certificate> whole = known.stream()
                .filter(signer -> byEntry.values().stream().allMatch(signers -> signers.contains(signer)))
                .toList();
        if (!whole.isEmpty()) {
            return whole;
        }
        X509Certificate signer = known.getFirst();
        List<String> others = byEntry.entrySet().stream()
                .filter(entry -> !entry.getValue().contains(signer))
                .map(Map.Entry::getKey)
                .toList();
        throw new UntrustedJarException(
                "it is only partly signed: " + names(List.of(signer)) + " has not signed " + others.getFirst()
                        + (others.size() > 1 ? " and " + (others.size() - 1) + " more" : ""),
                ORIGINAL);
    }

    private static UntrustedJarException changed(String how) {
        return new UntrustedJarException("it was changed after it was signed: " + how, ORIGINAL);
    }

    static String names(List<X509Certificate> certificates) {
        return certificates.stream()
                .map(certificate -> certificate.getSubjectX500Principal().toString())
                .collect(Collectors.joining(" and "));
    }
}

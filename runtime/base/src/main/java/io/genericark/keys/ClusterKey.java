package io.genericark.keys;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.HexFormat;
import java.util.Objects;
import javax.crypto.KDF;
import javax.crypto.Mac;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** One secret that the nodes of a cluster share, for example 32 random bytes in base64. Never printed. */
public final class ClusterKey {
    /** The shortest key that is accepted. */
    public static final int MIN_CHARACTERS = 32;

    /** A key with at most this many different characters is guessable. Any random key has more, even one of 32 decimal digits. */
    private static final int FEW_CHARACTERS = 5;

    private static final String HMAC = "HmacSHA256";

    private final SecretKeySpec secret;

    private ClusterKey(SecretKeySpec secret) {
        this.secret = secret;
    }

    /** Derives a key for one purpose with HKDF. That is done on demand, because the key file is read every second. */
    private SecretKey derived(String algorithm, String purpose) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            algorithm,
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret)
                                    .thenExpand(purpose.getBytes(StandardCharsets.US_ASCII), 32));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java 25 runtime has HKDF-SHA256", e);
        }
    }

    /** The key in {@code text}; surrounding white space is ignored. */
    public static ClusterKey of(String text) {
        String line = text.strip();
        if (line.length() < MIN_CHARACTERS) {
            throw new IllegalArgumentException(
                    "the key has " + line.length() + " characters, at least " + MIN_CHARACTERS + " are needed");
        }
        return new ClusterKey(new SecretKeySpec(line.getBytes(StandardCharsets.UTF_8), HMAC));
    }

    /** Whether it was probably typed by hand instead of generated; does not detect every weak key. */
    public boolean isGuessable() {
        return text().chars().distinct().count() <= FEW_CHARACTERS;
    }

    /** Whether it has several words, as a comment does. No generated key has. */
    public boolean hasSpaces() {
        return text().contains(" ");
    }

    private String text() {
        return new String(Objects.requireNonNull(secret.getEncoded()), StandardCharsets.UTF_8);
    }

    /** Seals heartbeats. */
    public Mac newMac() {
        return mac(secret);
    }

    /** A password for the copies of one replicated resource. It reveals nothing about this key. */
    public String secretFor(String tag) {
        return HexFormat.of()
                .formatHex(mac(derived(HMAC, "ark replication")).doFinal(tag.getBytes(StandardCharsets.UTF_8)));
    }

    /** Makes digests of files, with which nobody can test a guess of their content without this key. */
    public Mac newFileMac() {
        return mac(derived(HMAC, "ark compared files"));
    }

    /** Encrypts what the nodes keep where others can read it. */
    SecretKey storage() {
        return derived("AES", "ark shared storage");
    }

    /** The subject of a certificate for {@code owner}: only a holder of this key can compute it. */
    X500Principal subjectFor(PublicKey owner) {
        return new X500Principal("CN="
                + HexFormat.of()
                        .formatHex(mac(derived(HMAC, "ark consensus tls")).doFinal(encoded(owner))));
    }

    static byte[] encoded(PublicKey key) {
        return Objects.requireNonNull(key.getEncoded(), "public keys of certificates have an encoding");
    }

    private static Mac mac(SecretKey key) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key);
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java runtime has " + HMAC, e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterKey key && secret.equals(key.secret);
    }

    @Override
    public int hashCode() {
        return secret.hashCode();
    }

    @Override
    public String toString() {
        return "ClusterKey(secret)";
    }
}

package io.genericark.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Bytes that only holders of a cluster key can read or make: AES-256-GCM. Begins with a number that identifies the key and reveals nothing
 * about it, so that a wrong key can be told from damage.
 */
public final class Envelope {
    private static final byte[] KEY_NUMBER = "ark shared storage key".getBytes(StandardCharsets.US_ASCII);
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** What an attempt to open an envelope has found. */
    public sealed interface Opened {
        /** The envelope is genuine, and was sealed with this key. */
        record Genuine(ByteBuffer content, ClusterKey key) implements Opened {}

        /** The envelope was not sealed with any key in force. */
        record OtherKey() implements Opened {}

        /** The envelope was sealed with a key in force, but its content or its label has changed since. */
        record Damaged() implements Opened {}
    }

    private Envelope() {}

    /**
     * Seals {@code content}.
     *
     * @param label not secret, not included, and needed to open it
     */
    public static byte[] seal(ClusterKey key, byte[] label, byte[] content) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key, nonce, label).doFinal(content);
            return ByteBuffer.allocate(Long.BYTES + NONCE_BYTES + sealed.length)
                    .putLong(keyNumber(key))
                    .put(nonce)
                    .put(sealed)
                    .array();
        } catch (GeneralSecurityException e) {
            throw missingAlgorithm(e);
        }
    }

    /** Opens what {@link #seal} has made with the same label and a key that is still in force. */
    public static Opened open(ClusterKeys keys, byte[] label, byte[] envelope) {
        if (envelope.length < Long.BYTES + NONCE_BYTES + TAG_BITS / Byte.SIZE) {
            return new Opened.Damaged();
        }
        long number = ByteBuffer.wrap(envelope).getLong();
        Optional<ClusterKey> key = keys.inForce().stream()
                .filter(each -> keyNumber(each) == number)
                .findFirst();
        if (key.isEmpty()) {
            return new Opened.OtherKey();
        }
        int start = Long.BYTES + NONCE_BYTES;
        byte[] nonce = Arrays.copyOfRange(envelope, Long.BYTES, start);
        try {
            byte[] content = cipher(Cipher.DECRYPT_MODE, key.get(), nonce, label)
                    .doFinal(envelope, start, envelope.length - start);
            return new Opened.Genuine(ByteBuffer.wrap(content), key.get());
        } catch (AEADBadTagException changed) {
            return new Opened.Damaged();
        } catch (GeneralSecurityException e) {
            throw missingAlgorithm(e);
        }
    }

    private static Cipher cipher(int mode, ClusterKey key, byte[] nonce, byte[] label) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key.storage(), new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(label);
        return cipher;
    }

    /** The number with which every envelope of this key begins. */
    public static long keyNumber(ClusterKey key) {
        return ByteBuffer.wrap(key.newMac().doFinal(KEY_NUMBER)).getLong();
    }

    private static IllegalStateException missingAlgorithm(GeneralSecurityException e) {
        return new IllegalStateException("Every Java runtime has AES/GCM", e);
    }
}

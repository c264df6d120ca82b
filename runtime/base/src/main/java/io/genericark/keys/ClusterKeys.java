package io.genericark.keys;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.crypto.Mac;

/** The cluster keys in force on this node: the first one signs, all are accepted. Thread-safe. */
public final class ClusterKeys {
    private static final byte[] FINGERPRINT = "ark cluster keys".getBytes(StandardCharsets.US_ASCII);

    private volatile List<ClusterKey> inForce;

    private ClusterKeys(List<ClusterKey> inForce) {
        this.inForce = inForce;
    }

    /** Starts with {@code keys}, at least one. */
    public static ClusterKeys of(List<ClusterKey> keys) {
        return new ClusterKeys(checked(keys));
    }

    /** Starts with one key. */
    public static ClusterKeys of(ClusterKey key) {
        return of(List.of(key));
    }

    /** Puts {@code keys} in force. The caller is responsible for existing connections. */
    public void replace(List<ClusterKey> keys) {
        inForce = checked(keys);
    }

    /** All keys that are accepted, the signing one first. Returns the same list object until the keys change. */
    public List<ClusterKey> inForce() {
        return inForce;
    }

    /** Whether a key in force was used to issue {@code certificate}. */
    public boolean vouchFor(X509Certificate certificate) {
        return inForce.stream().anyMatch(key -> NodeCertificate.isVouchedFor(certificate, key));
    }

    /** A number that is equal for the same keys in the same order, and for no others. It reveals nothing about them. */
    public static long fingerprint(List<ClusterKey> keys) {
        Mac mac = keys.getFirst().newMac();
        for (ClusterKey key : keys) {
            mac.update(key.newMac().doFinal(FINGERPRINT));
        }
        return ByteBuffer.wrap(mac.doFinal()).getLong();
    }

    /** The key that signs, which is the first one in force. */
    public ClusterKey signing() {
        return inForce.getFirst();
    }

    private static List<ClusterKey> checked(List<ClusterKey> keys) {
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("at least one cluster key is needed");
        }
        return List.copyOf(keys);
    }
}

package io.genericark.keys;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;

/**
 * A self-signed certificate with a fresh key pair, kept in memory only. Its subject proves that its issuer knows the cluster key; TLS
 * itself proves that the peer has the private key.
 */
record NodeCertificate(PrivateKey privateKey, X509Certificate certificate) {
    static final String ALGORITHM = "EC";

    /** AlgorithmIdentifier of ecdsa-with-SHA256, RFC 5758. */
    private static final byte[] ECDSA_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");

    private static final byte[] VERSION_3 = Der.explicit(0, Der.integer(2));
    private static final byte[] NO_LIMIT =
            Der.sequence(Der.time("20000101000000Z"), Der.time("99991231235959Z")); // the latter: RFC 5280, 4.1.2.5

    static NodeCertificate issue(ClusterKey key) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance(ALGORITHM);
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair pair = generator.generateKeyPair();
            return new NodeCertificate(pair.getPrivate(), selfSigned(pair, key));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every Java runtime has ECDSA with SHA-256", e);
        }
    }

    private static X509Certificate selfSigned(KeyPair pair, ClusterKey key) throws GeneralSecurityException {
        byte[] name = key.subjectFor(pair.getPublic()).getEncoded();
        byte[] body = Der.sequence(
                VERSION_3, Der.integer(1), ECDSA_SHA256, name, NO_LIMIT, name, ClusterKey.encoded(pair.getPublic()));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(pair.getPrivate());
        signature.update(body);
        byte[] whole = Der.sequence(body, ECDSA_SHA256, Der.bits(signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(whole));
    }

    /** Whether the certificate was issued with {@code key}. Its dates, names and signature are not checked. */
    static boolean isVouchedFor(X509Certificate certificate, ClusterKey key) {
        return MessageDigest.isEqual(
                key.subjectFor(certificate.getPublicKey()).getName().getBytes(StandardCharsets.UTF_8),
                certificate.getSubjectX500Principal().getName().getBytes(StandardCharsets.UTF_8));
    }
}

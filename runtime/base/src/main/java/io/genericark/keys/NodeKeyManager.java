package io.genericark.keys;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/** Presents a certificate issued with the current signing key, as client and as server. */
final class NodeKeyManager extends X509ExtendedKeyManager {
    private final ClusterKeys keys;
    private final Map<ClusterKey, String> aliases = new ConcurrentHashMap<>();
    private final Map<String, NodeCertificate> issued = new ConcurrentHashMap<>();

    NodeKeyManager(ClusterKeys keys) {
        this.keys = keys;
        alias();
    }

    /**
     * The alias of the signing key's certificate. TLS asks for certificate and private key separately, so an alias always
     * stands for the same pair.
     */
    private String alias() {
        return aliases.computeIfAbsent(keys.signing(), key -> {
            String alias = "key-" + issued.size();
            issued.put(alias, NodeCertificate.issue(key));
            return alias;
        });
    }

    private @Nullable String aliasFor(String... keyTypes) {
        return Arrays.asList(keyTypes).contains(NodeCertificate.ALGORITHM) ? alias() : null;
    }

    @Override
    public X509Certificate @Nullable [] getCertificateChain(String alias) {
        NodeCertificate certificate = issued.get(alias);
        return certificate == null ? null : new X509Certificate[] {certificate.certificate()};
    }

    @Override
    public @Nullable PrivateKey getPrivateKey(String alias) {
        NodeCertificate certificate = issued.get(alias);
        return certificate == null ? null : certificate.privateKey();
    }

    @Override
    public @Nullable String chooseEngineClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseEngineServerAlias(
            String keyType, Principal @Nullable [] issuers, @Nullable SSLEngine engine) {
        return aliasFor(keyType);
    }

    @Override
    public @Nullable String chooseClientAlias(
            String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyTypes);
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
        return aliasFor(keyType);
    }

    @Override
    public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(keyType);
    }

    @Override
    public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
        return aliases(keyType);
    }

    private String @Nullable [] aliases(String keyType) {
        String alias = aliasFor(keyType);
        return alias == null ? null : new String[] {alias};
    }
}

package io.genericark.consensus;

import io.genericark.keys.ClusterKeys;
import io.genericark.keys.PeerTls;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * Mutual TLS for everything that Ratis offers on its port (peers, clients, administration) and for every connection that
 * this node opens. The JDK's provider needs no native library.
 */
final class RatisTls {
    private RatisTls() {}

    /** The TLS parameters for a Ratis server and its own clients, with {@code inbound} attached to the server's connections. */
    static Parameters parameters(ClusterKeys keys, InboundConnections inbound) {
        Parameters parameters = parameters(keys);
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, inbound.customizer());
        return parameters;
    }

    static Parameters parameters(ClusterKeys keys) {
        PeerTls tls = PeerTls.of(keys);
        Parameters parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(
                parameters,
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(tls.keyManager())
                        .setTrustManager(tls.trustManager())
                        .setMutualTls(true)
                        .setSslProvider(SslProvider.JDK)
                        .setProtocols("TLSv1.3")
                        .build());
        return parameters;
    }
}

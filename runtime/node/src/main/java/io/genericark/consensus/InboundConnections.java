package io.genericark.consensus;

import io.genericark.keys.ClusterKeys;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelFactory;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandler.Sharable;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.thirdparty.io.netty.channel.group.ChannelGroup;
import org.apache.ratis.thirdparty.io.netty.channel.group.DefaultChannelGroup;
import org.apache.ratis.thirdparty.io.netty.channel.socket.nio.NioServerSocketChannel;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.GlobalEventExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where this node listens, and the connections that other nodes have opened there. gRPC itself cannot close them one by one. */
@Sharable
final class InboundConnections extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(InboundConnections.class);

    private final ClusterKeys keys;
    private final List<InetSocketAddress> alsoAt;
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /** @param alsoAt further addresses; one that cannot be used is left out */
    InboundConnections(ClusterKeys keys, List<InetSocketAddress> alsoAt) {
        this.keys = keys;
        this.alsoAt = alsoAt.stream().filter(InboundConnections::isFree).toList();
    }

    private static boolean isFree(InetSocketAddress address) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(address);
            return true;
        } catch (IOException e) {
            LOG.warn(
                    "Consensus does not listen at {}: {}. If the other communication paths fail, there are no decisions",
                    address,
                    e.getMessage());
            return false;
        }
    }

    /**
     * Makes a server's builder listen with channels that report to this object. By reflection: code that names gRPC's builder
     * does not compile without warnings, since the annotations on it are in no library.
     */
    GrpcServices.Customizer customizer() {
        return (GrpcServices.Customizer) Proxy.newProxyInstance(
                GrpcServices.Customizer.class.getClassLoader(),
                new Class<?>[] {GrpcServices.Customizer.class},
                (self, method, arguments) -> method.getName().equals("customize")
                        ? listenWith(Objects.requireNonNull(arguments)[0])
                        : method.invoke(this, arguments));
    }

    private Object listenWith(Object builder) throws ReflectiveOperationException {
        ChannelFactory<ServerChannel> factory = () -> {
            NioServerSocketChannel server = new NioServerSocketChannel();
            server.pipeline().addLast(this);
            return server;
        };
        var _ = builder.getClass()
                .getMethod("channelFactory", ChannelFactory.class)
                .invoke(builder, factory);
        for (InetSocketAddress address : alsoAt) {
            var _ = builder.getClass()
                    .getMethod("addListenAddress", SocketAddress.class)
                    .invoke(builder, address);
        }
        return builder;
    }

    /** What a listening channel reads are the connections that it has accepted. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        open.add((Channel) accepted);
        context.fireChannelRead(accepted);
    }

    /**
     * Closes connections whose certificate was not issued with a key in force. One that is still in its handshake may have been checked
     * with the old keys: it is closed, too, and its peer retries.
     */
    void closeUntrusted() {
        var _ = open.close(channel -> !isTrusted(channel));
    }

    private boolean isTrusted(Channel channel) {
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        try {
            return tls != null
                    && tls.engine().getSession().getPeerCertificates()[0] instanceof X509Certificate certificate
                    && keys.vouchFor(certificate);
        } catch (SSLPeerUnverifiedException stillShakingHands) {
            return false;
        }
    }
}

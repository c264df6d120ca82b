package io.genericark.consensus;

import io.genericark.keys.ClusterKeys;
import java.lang.reflect.Proxy;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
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
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslHandler;
import org.apache.ratis.thirdparty.io.netty.util.concurrent.GlobalEventExecutor;

/** Where this node listens, and the connections that other nodes have opened there. gRPC itself cannot close single connections. */
@Sharable
final class InboundConnections extends ChannelInboundHandlerAdapter {

    private final ClusterKeys keys;
    private final List<InetSocketAddress> alsoAt;
    private final List<ListeningChannel> listening = new CopyOnWriteArrayList<>();
    private final ChannelGroup open = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /** @param alsoAt further addresses to listen on, in addition to that of the server */
    InboundConnections(ClusterKeys keys, List<InetSocketAddress> alsoAt) {
        this.keys = keys;
        this.alsoAt = alsoAt;
    }

    /** The addresses that are not bound yet, each with the reason. */
    SortedMap<String, String> unbound() {
        var unbound = new TreeMap<String, String>();
        listening.forEach(channel -> channel.problem().ifPresent(why -> unbound.put(channel.address(), why)));
        return unbound;
    }

    /** @throws BindException when no address is bound; the message has the reason for each */
    void requireListening() throws BindException {
        if (listening.stream().noneMatch(Channel::isActive)) {
            throw new BindException("Consensus cannot listen at "
                    + unbound().entrySet().stream()
                            .map(each -> each.getKey() + " (" + each.getValue() + ")")
                            .collect(Collectors.joining(" or "))
                    + ". Next: check that the address of this node in ark.nodes is its own, and that the port is free");
        }
    }

    private boolean isBound(InetSocketAddress address) {
        return listening.stream().anyMatch(channel -> channel.isActive() && address.equals(channel.localAddress()));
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
            ListeningChannel server = new ListeningChannel(this::isBound);
            listening.add(server);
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

    /** Records an accepted connection, which Netty delivers as a read on the listening channel. */
    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        open.add((Channel) accepted);
        context.fireChannelRead(accepted);
    }

    /**
     * Closes connections whose certificate was not issued with a key in force. A connection that is still in its handshake may have been checked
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

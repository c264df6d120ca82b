package io.genericark.admin;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.process.LocalSockets;
import io.genericark.process.SocketPeer;
import io.genericark.process.Threads;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of the admin API: a local socket for each {@link Permission}, and a virtual thread for each
 * client. A slow client delays only itself; one that is silent for ten minutes is disconnected.
 */
public final class AdminServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
    private static final Duration LONGEST_SILENCE = Duration.ofMinutes(10);

    private final AdminService service;
    private final CommandRuns commands;
    private final List<AdminSocket> sockets = new ArrayList<>();
    private final Set<AdminConnection> clients = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService clock = Threads.timer("admin-silence");

    private AdminServer(AdminService service) {
        this.service = service;
        commands = CommandRuns.ofInstalledShell(service.verdicts());
    }

    /** Binds the sockets and starts to answer. */
    public static AdminServer start(AdminAccess access, AdminService service) throws IOException {
        return start(access, service, LONGEST_SILENCE);
    }

    static AdminServer start(AdminAccess access, AdminService service, Duration longestSilence) throws IOException {
        var server = new AdminServer(service);
        try {
            server.open(access);
        } catch (IOException e) {
            server.close();
            throw e;
        }
        var nanos = longestSilence.toNanos();
        var _ = server.clock.scheduleWithFixedDelay(
                () -> server.closeIdle(nanos), nanos / 10, nanos / 10, TimeUnit.NANOSECONDS);
        return server;
    }

    private void open(AdminAccess access) throws IOException {
        var forChanges = AdminSocket.bind(access.socket(), access.adminGroup(), "ark.node.admin-group");
        sockets.add(forChanges);
        var users = new LinkedHashSet<>(LocalSockets.CURRENT.owners());
        var whoMayChange = Message.of("{} and the members of group {}", String.join(", ", users), forChanges.group());
        var node = new ConnectedUser.Node(service, new LoginTokens(System::nanoTime), users, whoMayChange);
        open(access, Permission.READ, access.readGroup(), "ark.node.read-group", node);
        open(access, Permission.OPERATE, access.operatorGroup(), "ark.node.operator-group", node);
        listen(forChanges, Permission.CHANGE, node);
    }

    private void open(
            AdminAccess access, Permission permission, Optional<String> group, String key, ConnectedUser.Node node)
            throws IOException {
        var path = permission.socket(access.socket());
        if (group.isPresent()) {
            var socket = AdminSocket.bind(path, group, key);
            sockets.add(socket);
            listen(socket, permission, node);
        } else {
            LocalSockets.CURRENT.removeDead(path);
        }
    }

    private void listen(AdminSocket socket, Permission permission, ConnectedUser.Node node) {
        var open = new AtomicInteger();
        socket.listen(channel -> {
            var client = new AdminConnection(channel, permission, node, commands);
            if (open.incrementAndGet() > permission.connections()) {
                open.decrementAndGet();
                client.refuse(Message.of(
                        "it already has {} connections. Next: end some, such as ark history events -f",
                        permission.connections()));
                return;
            }
            clients.add(client);
            Thread.ofVirtual().name("admin-client").start(() -> {
                try {
                    client.serve();
                } finally {
                    clients.remove(client);
                    open.decrementAndGet();
                }
            });
        });
    }

    /**
     * Plans a switchover of this resource as a client would, and discards the plan, so that the first real one runs no cold code. Blocks.
     */
    public void warmUp(Tag tag) {
        SocketPeer.warmUp();
        var plan = new AdminRequest.Run(
                List.of("switchover", tag.value(), "--plan"), 80, "NONE", "ASCII", "ENGLISH", "UTC", false);
        var reply = commands.rehearse(plan, request -> service.answer(request, "warm-up"));
        LOG.debug("warm-up of a switchover: {}", reply);
    }

    private void closeIdle(long nanos) {
        clients.stream().filter(client -> client.isIdle(nanos)).forEach(AdminServer::close);
    }

    private static void close(AdminConnection client) {
        try {
            client.close();
        } catch (IOException e) {
            LOG.debug("closing an admin client: {}", e.toString());
        }
    }

    @Override
    public void close() throws IOException {
        clock.shutdownNow();
        for (var socket : sockets) {
            socket.close();
        }
        clients.forEach(AdminServer::close);
    }

    /** A local socket for one group, and the thread that accepts its clients. */
    private static final class AdminSocket implements AutoCloseable {
        /** The pause after a failed accept. Without file descriptors, each attempt fails at once. */
        private static final Duration AFTER_A_FAILURE = Duration.ofMillis(200);

        private final Path path;
        private final LocalSockets.Listener channel;

        private AdminSocket(Path path, LocalSockets.Listener channel) {
            this.path = path;
            this.channel = channel;
        }

        /**
         * Binds the socket.
         *
         * @param group who may use it in addition to its owner; empty for the group of this process
         * @param key the setting that names the group
         */
        static AdminSocket bind(Path path, Optional<String> group, String key) throws IOException {
            try {
                return new AdminSocket(path, LocalSockets.CURRENT.bind(path, group));
            } catch (UserPrincipalNotFoundException e) {
                var name = group.orElse("");
                throw new IOException(
                        key + " names group " + name + ", which does not exist on this machine. Next: "
                                + LocalSockets.CURRENT.howToAddGroup(name) + ", or correct " + key,
                        e);
            }
        }

        /** The group that may connect. */
        String group() throws IOException {
            return channel.group();
        }

        /** Accepts clients on a thread of its own until this is closed. */
        void listen(Consumer<LocalSockets.Connection> clients) {
            Thread.ofPlatform().name("admin").daemon().start(() -> {
                while (channel.isOpen()) {
                    try {
                        clients.accept(channel.accept());
                    } catch (ClosedChannelException closed) {
                        LOG.debug("{} is closed", path);
                    } catch (IOException e) {
                        LOG.warn("cannot accept a connection on {}: {}", path, e.toString());
                        LockSupport.parkNanos(AFTER_A_FAILURE.toNanos());
                    }
                }
            });
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}

package io.genericark.admin;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Message;
import io.genericark.process.LocalSockets;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.channels.ByteChannel;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** One client: reads its requests and answers them, one after the other, on the thread that calls {@link #serve}. */
final class AdminConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AdminConnection.class);
    private static final int EVENTS_WAITING = 10_000;
    private static final long BUSY = Long.MIN_VALUE;

    private final LocalSockets.Connection connection;
    private final ByteChannel client;
    private final Permission permission;
    private final ConnectedUser.Node node;
    private final CommandRuns commands;
    private volatile long waitingSinceNanos = System.nanoTime();

    AdminConnection(
            LocalSockets.Connection connection, Permission permission, ConnectedUser.Node node, CommandRuns commands) {
        this.connection = connection;
        this.client = connection.channel();
        this.permission = permission;
        this.node = node;
        this.commands = commands;
    }

    /**
     * Whether the client has neither sent nor received anything for this long; one that waits for the node is not idle.
     */
    boolean isIdle(long nanos) {
        var since = waitingSinceNanos;
        return since != BUSY && System.nanoTime() - since >= nanos;
    }

    /** Returns when the client has disconnected. */
    void serve() {
        try (client;
                var in = new BufferedReader(Channels.newReader(client, StandardCharsets.UTF_8));
                var out = Channels.newWriter(client, StandardCharsets.UTF_8)) {
            var first = readLine(in);
            if (first == null) {
                return;
            }
            var user = new ConnectedUser(connection, permission, node);
            for (var line = first; line != null; line = readLine(in)) {
                answer(line, user, in, out);
            }
        } catch (IOException | UncheckedIOException gone) {
            LOG.debug("admin client gone: {}", gone.getMessage());
        }
    }

    /** Tells the client why it is not served, and disconnects it. */
    void refuse(Message why) {
        try (client;
                var out = Channels.newWriter(client, StandardCharsets.UTF_8)) {
            write(out, new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, why));
        } catch (IOException gone) {
            LOG.debug("admin client gone: {}", gone.getMessage());
        }
    }

    private @Nullable String readLine(BufferedReader in) throws IOException {
        waitingSinceNanos = System.nanoTime();
        var line = new StringBuilder();
        for (var c = in.read(); c >= 0; c = in.read()) {
            if (c == '\n') {
                return line.toString();
            }
            if (line.length() >= permission.longestLine()) {
                throw new IOException("a request of more than " + permission.longestLine() + " characters");
            }
            line.append((char) c);
        }
        return null;
    }

    private void answer(String line, ConnectedUser user, BufferedReader in, Writer out) throws IOException {
        waitingSinceNanos = BUSY;
        AdminRequest request;
        try {
            request = AdminJson.request(line);
        } catch (RuntimeException unreadable) {
            write(out, new AdminReply.Failed(AdminReply.Failure.BAD_REQUEST, Message.of(unreadable)));
            return;
        }
        switch (request) {
            case AdminRequest.Watch watch when permission.covers(watch) -> stream(watch, in, out);
            case AdminRequest.Run command when permission.covers(command) -> run(command, user, in, out);
            default -> write(out, user.ask(request), node.service().formatLevel());
        }
    }

    private void run(AdminRequest.Run command, ConnectedUser user, BufferedReader in, Writer out) throws IOException {
        var closed = new AtomicBoolean();
        Thread.ofVirtual().start(() -> awaitClose(in, () -> closed.set(true)));
        var caller = new CommandRunner.Caller() {
            @Override
            public AdminReply ask(AdminRequest request) {
                return user.ask(request);
            }

            @Override
            public Permission permission() {
                return permission;
            }

            @Override
            public void print(AdminReply.Printed output) {
                try {
                    write(out, output);
                    waitingSinceNanos = BUSY;
                } catch (IOException gone) {
                    closed.set(true);
                }
            }

            @Override
            public void awaitEvent(long afterIndex, long millis) throws InterruptedException {
                var arrived = new Semaphore(0);
                try (var _ = node.service().watch(afterIndex, events -> arrived.release(events.size()))) {
                    var _ = arrived.tryAcquire(millis, TimeUnit.MILLISECONDS);
                }
            }

            @Override
            public boolean isGone() {
                return closed.get();
            }
        };
        try (client) {
            write(out, commands.run(command, caller));
        }
    }

    private void stream(AdminRequest.Watch watch, BufferedReader in, Writer out) throws IOException {
        var waiting = new LinkedBlockingQueue<AdminReply>(EVENTS_WAITING);
        var ended = new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("the stream ended"));
        try (var subscription = node.service()
                .watch(
                        watch.afterIndex(),
                        events -> events.forEach(e -> {
                            if (!waiting.offer(new AdminReply.Event(e))) {
                                LOG.warn("an admin client is too slow and misses events");
                            }
                        }))) {
            var closed = Thread.ofVirtual()
                    .start(() -> awaitClose(in, () -> {
                        waiting.clear();
                        waiting.add(ended);
                    }));
            for (var next = take(waiting); !next.equals(ended) && closed.isAlive(); next = take(waiting)) {
                write(out, next);
                waitingSinceNanos = BUSY;
            }
            LOG.trace("stream {} ended", subscription);
        }
    }

    private static AdminReply take(LinkedBlockingQueue<AdminReply> waiting) throws IOException {
        try {
            return waiting.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static void awaitClose(BufferedReader in, Runnable then) {
        try {
            while (in.read() >= 0) {
                // a client of a stream sends nothing until it closes it
            }
        } catch (IOException gone) {
            LOG.debug("admin client gone: {}", gone.getMessage());
        } finally {
            then.run();
        }
    }

    /** Writes a reply that any client reads, also one without a JSON mapper. */
    private void write(Writer out, AdminReply reply) throws IOException {
        write(out, reply, FormatLevels.OLDEST);
    }

    private void write(Writer out, AdminReply reply, int formatLevel) throws IOException {
        waitingSinceNanos = System.nanoTime();
        try {
            AdminJson.write(reply, formatLevel, out);
        } catch (JacksonException e) {
            if (e.getCause() instanceof IOException gone) {
                throw gone;
            }
            throw e;
        }
        out.write('\n');
        out.flush();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

package io.genericark.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Chooses one of a server's addresses, because the JDK's clients use only the first one. An endpoint of AWS has an address in each zone,
 * and keeps it in DNS for longer than a lease when the zone is lost.
 *
 * <p>An address stays in use while it answers. Otherwise the addresses are tried as in RFC 8305, and the first one that accepts a
 * connection wins; the one that has just failed comes last. Thread-safe.
 */
public final class Addresses {
    /** How long an address may stay silent before the next one is tried as well. */
    private static final Duration HEAD_START = Duration.ofMillis(250);

    /** How long an answer proves that an address works. The JDK keeps an idle connection for as long. */
    private static final Duration PROVEN_FOR = Duration.ofSeconds(5);

    private final Resolver resolver;
    private final Map<InetSocketAddress, Choice> choices = new ConcurrentHashMap<>();

    /** Looks up the addresses of a name. */
    public interface Resolver {
        Resolver SYSTEM = name -> List.of(InetAddress.getAllByName(name));

        List<InetAddress> resolve(String name) throws UnknownHostException;
    }

    public Addresses() {
        this(Resolver.SYSTEM);
    }

    public Addresses(Resolver resolver) {
        this.resolver = resolver;
    }

    /** An address that was chosen for a server. Its user reports how each request has ended. */
    public static final class Choice {
        private final InetAddress address;
        private volatile long answeredAt = System.nanoTime();
        private volatile boolean hasFailed;

        private Choice(InetAddress address) {
            this.address = address;
        }

        public InetAddress address() {
            return address;
        }

        /** An unconnected socket that connects to this address, whichever one a library asks for. */
        public Socket socket() {
            return new Socket(Proxy.NO_PROXY) {
                @Override
                public void connect(SocketAddress asked, int timeoutMillis) throws IOException {
                    super.connect(new InetSocketAddress(address, ((InetSocketAddress) asked).getPort()), timeoutMillis);
                }
            };
        }

        void answered() {
            answeredAt = System.nanoTime();
        }

        void failed() {
            hasFailed = true;
        }

        private boolean isProven() {
            return !hasFailed && System.nanoTime() - answeredAt < PROVEN_FOR.toNanos();
        }
    }

    /**
     * The address for the next request to this server; empty if the name has only one. Blocks.
     *
     * @param connectTimeout how long each address may take to accept a connection
     * @throws IOException if the name is unknown, or no address accepts a connection
     */
    public Optional<Choice> choose(String name, int port, Duration connectTimeout)
            throws IOException, InterruptedException {
        var addresses = new ArrayList<>(resolver.resolve(name));
        if (addresses.size() < 2) {
            return Optional.empty();
        }
        var server = InetSocketAddress.createUnresolved(name, port);
        var last = choices.get(server);
        if (last != null && addresses.contains(last.address)) {
            if (last.isProven()) {
                return Optional.of(last);
            }
            Collections.rotate(addresses, -addresses.indexOf(last.address) - (last.hasFailed ? 1 : 0));
        }
        var winner = new Choice(race(addresses, port, connectTimeout));
        // requests that begin together share one choice, and with it their connections
        return Optional.ofNullable(choices.merge(server, winner, (known, _) -> {
            if (known.hasFailed || !known.address.equals(winner.address)) {
                return winner;
            }
            known.answered();
            return known;
        }));
    }

    /** Whether a client that connects to this name by itself reaches this address. */
    boolean isFirst(String name, InetAddress address) throws UnknownHostException {
        return resolver.resolve(name).getFirst().equals(address);
    }

    /** Makes the next request to each server begin with the next address. */
    void moveOn() {
        choices.values().forEach(Choice::failed);
    }

    private static InetAddress race(List<InetAddress> addresses, int port, Duration connectTimeout)
            throws IOException, InterruptedException {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                var attempts = new ExecutorCompletionService<InetAddress>(threads);
                var started = 0;
                var failed = 0;
                while (true) {
                    if (started < addresses.size()) {
                        var address = addresses.get(started++);
                        var _ = attempts.submit(() -> connect(address, port, connectTimeout));
                    }
                    var ended = attempts.poll(HEAD_START.toNanos(), TimeUnit.NANOSECONDS);
                    try {
                        if (ended != null) {
                            return ended.get();
                        }
                    } catch (ExecutionException e) {
                        if (++failed == addresses.size()) {
                            throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
                        }
                    }
                }
            } finally {
                threads.shutdownNow(); // an interrupt closes the socket of a virtual thread
            }
        }
    }

    private static InetAddress connect(InetAddress address, int port, Duration timeout) throws IOException {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(address, port), (int) timeout.toMillis());
            return address;
        }
    }
}

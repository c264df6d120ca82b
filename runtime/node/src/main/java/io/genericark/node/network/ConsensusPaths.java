package io.genericark.node.network;

import io.genericark.config.HostPort;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tries at intervals whether the consensus of each peer answers on each path on which its heartbeats arrive. Consensus itself uses one path,
 * so a fault of another one would only show when that is needed. One thread calls {@link #tick}; the other methods never block.
 */
final class ConsensusPaths {
    static final Duration INTERVAL = Duration.ofSeconds(5);

    /**
     * How long to wait before a path that has answered is tried again: a TLS handshake costs as much as many seconds of
     * idling. A path that has not answered is tried at each tick.
     */
    private static final long AGAIN_AFTER_NANOS = Duration.ofMinutes(2).toNanos();

    /** How many failed probes make a problem. One is not enough: a peer that has just started may not listen yet. */
    private static final int FAILURES_REPORTED = 2;

    /** Where the consensus of a peer is reached on one path. */
    record Endpoint(NodeId peer, int path, InetSocketAddress address) {}

    private record Result(long atNanos, int failures, String why) {}

    private final Supplier<List<Endpoint>> endpoints;
    private final Function<InetSocketAddress, Optional<String>> probe;
    private final LongSupplier bootNanos;
    private final Map<Endpoint, Result> results = new ConcurrentHashMap<>();

    /** @param probe why an address does not answer; blocks */
    ConsensusPaths(
            Supplier<List<Endpoint>> endpoints,
            Function<InetSocketAddress, Optional<String>> probe,
            LongSupplier bootNanos) {
        this.endpoints = endpoints;
        this.probe = probe;
        this.bootNanos = bootNanos;
    }

    void tick() {
        var wanted = endpoints.get();
        results.keySet().retainAll(wanted);
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            wanted.stream().filter(this::isDue).forEach(endpoint -> threads.execute(() -> attempt(endpoint)));
        }
    }

    private boolean isDue(Endpoint endpoint) {
        var last = results.get(endpoint);
        return last == null || last.failures() > 0 || bootNanos.getAsLong() - last.atNanos() >= AGAIN_AFTER_NANOS;
    }

    private void attempt(Endpoint endpoint) {
        var failure = probe.apply(endpoint.address());
        var last = results.get(endpoint);
        var failures = failure.isEmpty() ? 0 : last == null ? 1 : last.failures() + 1;
        results.put(endpoint, new Result(bootNanos.getAsLong(), failures, failure.orElse("")));
    }

    boolean isFailing(NodeId peer, int path) {
        return failing()
                .anyMatch(each ->
                        each.getKey().peer().equals(peer) && each.getKey().path() == path);
    }

    List<Diagnostic> problems() {
        return failing()
                .map(each -> problem(each.getKey(), each.getValue().why()))
                .sorted(Comparator.comparing(Diagnostic::what))
                .toList();
    }

    private Stream<Map.Entry<Endpoint, Result>> failing() {
        return results.entrySet().stream().filter(each -> each.getValue().failures() >= FAILURES_REPORTED);
    }

    private static Diagnostic problem(Endpoint endpoint, String why) {
        return Diagnostic.warning(
                Message.of(MessageId.CONSENSUS_UNREACHABLE, endpoint.peer(), HostPort.of(endpoint.address())),
                Message.of(
                        "{}; {}",
                        Message.unstructured(why),
                        Message.of("that path carries heartbeats, but no decisions")),
                Message.of(
                        "open {}/tcp between the nodes on that network, and check ark.nodes on {}",
                        endpoint.address().getPort(),
                        endpoint.peer()));
    }
}

package io.genericark.node.drill;

import io.genericark.admin.AdminReply.RecordedDrill.Gap;
import io.genericark.core.drill.agent.OutageMeter;
import io.genericark.core.resource.Probe;
import io.genericark.process.CommandRun;
import io.genericark.process.Platform;
import io.genericark.process.Threads;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Asks a service again and again until it is closed. Each request has a connection of its own, and does not wait for the one before it: a
 * request that hangs must not hide the moment at which the service is back. Commands run one after the other. Thread-safe.
 */
final class ProbeLoop implements AutoCloseable {
    private static final long EVERY_MILLIS = 25;
    private static final int TIMEOUT_MILLIS = 2_000;
    private static final int COMMAND_SECONDS = 5;
    private static final int LONGEST_REASON = 300;

    /** A shorter time between two answers is the probe's own pace. */
    private static final Duration SHORTEST_GAP = Duration.ofMillis(4 * EVERY_MILLIS);

    private final Probe probe;
    private final LongSupplier bootNanos;
    private final Queue<Consumer<OutageMeter>> results = new ArrayDeque<>();
    private final ScheduledExecutorService timer = Threads.timer("probe");

    private final List<Gap> gaps = new ArrayList<>();
    private OptionalLong lastAnswer = OptionalLong.empty();

    ProbeLoop(Probe probe, LongSupplier bootNanos) {
        this.probe = probe;
        this.bootNanos = bootNanos;
        Runnable request =
                probe.kind() == Probe.Kind.COMMAND ? this::request : () -> Thread.startVirtualThread(this::request);
        var _ = timer.scheduleWithFixedDelay(request, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Hands over the results since the last call. */
    synchronized void drainTo(OutageMeter meter) {
        results.forEach(result -> result.accept(meter));
        results.clear();
    }

    /** Hands over the gaps between answers that have ended since the last call. */
    synchronized List<Gap> drainGaps() {
        var ended = List.copyOf(gaps);
        gaps.clear();
        return ended;
    }

    private void request() {
        var sent = bootNanos.getAsLong();
        try {
            switch (probe.kind()) {
                case TCP -> connect();
                case HTTP -> get();
                case COMMAND -> run();
                case NONE -> throw new IOException("there is no probe");
            }
            answered(sent);
        } catch (IOException | IllegalArgumentException e) {
            var why = e instanceof UnknownHostException
                    ? "unknown host " + e.getMessage()
                    : String.valueOf(e.getMessage());
            failed(sent, why.substring(0, Math.min(why.length(), LONGEST_REASON)));
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void answered(long sent) {
        var now = bootNanos.getAsLong();
        results.add(meter -> meter.answered(sent, now));
        var gap = Duration.ofNanos(now - lastAnswer.orElse(now));
        if (gap.compareTo(SHORTEST_GAP) >= 0) {
            gaps.add(new Gap(System.currentTimeMillis(), gap.toMillis()));
        }
        lastAnswer = OptionalLong.of(now);
    }

    private synchronized void failed(long sent, String why) {
        results.add(meter -> meter.failed(sent, why));
    }

    private void connect() throws IOException {
        var address = URI.create("tcp://" + probe.target());
        var host = address.getHost();
        if (host == null) {
            throw new IOException(probe.target() + " is not HOST:PORT");
        }
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, address.getPort()), TIMEOUT_MILLIS);
        }
    }

    /** The body is not read: it may be larger than the heap of a node. */
    private void get() throws IOException {
        if (!(URI.create(probe.target()).toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection http)) {
            throw new IOException("the URL is neither http nor https");
        }
        try {
            http.setConnectTimeout(TIMEOUT_MILLIS);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setInstanceFollowRedirects(false);
            http.setRequestProperty("Connection", "close");
            var status = http.getResponseCode();
            if (status < HttpURLConnection.HTTP_OK || status >= HttpURLConnection.HTTP_BAD_REQUEST) {
                throw new IOException("HTTP status " + status);
            }
        } finally {
            http.disconnect();
        }
    }

    /** {@code timeout} ends the command with its children, also after the death of this node. */
    private void run() throws IOException, InterruptedException {
        if (Platform.isWindows()) {
            throw new IOException("a command as a probe is not supported on Windows; probe a port or a URL");
        }
        var command = new ProcessBuilder("timeout", "-s", "KILL", "" + COMMAND_SECONDS, "sh", "-c", probe.target())
                .redirectOutput(Redirect.DISCARD);
        var run = CommandRun.of(command, Duration.ofSeconds(2 * COMMAND_SECONDS));
        if (!run.succeeded()) {
            var said = CommandRun.lastLines(run.err());
            throw new IOException("exit code " + run.exitCode().orElse(-1) + (said.isEmpty() ? "" : ": " + said));
        }
    }

    /** A command that runs comes to its own end: killing {@code timeout} would leave its children. */
    @Override
    public void close() {
        timer.shutdown();
    }
}

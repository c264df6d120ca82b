package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.JavaOptions;
import io.genericark.process.Processes;
import io.genericark.process.Threads;
import io.genericark.release.ReleaseHostLines.Kind;
import io.genericark.release.ReleaseHostLines.Order;
import io.genericark.release.ReleaseHostLines.Report;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The guard's own kit-host, which performs {@link DefaultStep}s. It lives only while one is pending, and serves all of them: a JVM for
 * each of hundreds of resources would exhaust the machine. Thread-safe.
 */
public final class ReleaseHost {
    static final String COMMAND_FILE = "kit-host.command";

    /** @param end fails if the step gets no answer */
    private record Pending(Consumer<String> log, CompletableFuture<Report> end) {}

    /** One process, and the steps that wait for it. */
    private record Session(Process process, Map<String, Pending> pending) {}

    private @Nullable Session session;

    /** Long ago until it is known: steps that an earlier guard has left may belong to a service that runs elsewhere by now. */
    private volatile long leaseEndNanos = Long.MIN_VALUE;

    /** Other nodes count the time of each step from this instant, and so does the gate of its kit. */
    void leaseEnded(long atNanos) {
        leaseEndNanos = atNanos;
    }

    /** What is left of a step's time; 0 once another node may have started. */
    long millisLeft(long allowedMillis) {
        long dueMillis = leaseEndNanos / 1_000_000 + allowedMillis;
        return Math.clamp(dueMillis - Boottime.nanos() / 1_000_000, 0, allowedMillis);
    }

    /**
     * Tells the guard how to start one. The steps themselves do not say that, because they outlast an upgrade, which renames the jars.
     *
     * @param marker its {@code ARK_GUARD}. It must differ from the node's, whose processes the guard kills meanwhile
     */
    public static void describe(Path releaseDirectory, String marker, List<String> command) throws IOException {
        String lines = String.join(
                "\n", Stream.concat(Stream.of(marker), command.stream()).toList());
        new ReleaseFiles(releaseDirectory).replace(COMMAND_FILE, lines.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Blocks until the step has ended, and returns what went wrong, if anything did. A service that runs by its processes has ended with
     * them. So its step fails only if the kit says so, and not for being slow, or for lack of a kit-host.
     */
    Optional<String> run(DefaultStep step, long allowedMillis, long limitMillis, Consumer<String> log)
            throws InterruptedException {
        long now = Boottime.nanos();
        long millis = step.hasProcesses() ? allowedMillis * 4 / 5 : limitMillis;
        var order = new Order(step, now + millis * 1_000_000, leaseEndNanos + allowedMillis * 1_000_000);
        String unanswered;
        try {
            Report end = ask(order, millis, log);
            return end.kind() == Kind.FAILED ? Optional.of(end.text()) : Optional.empty();
        } catch (TimeoutException e) {
            unanswered = "remove has not ended after " + millis + " ms";
        } catch (IOException | ExecutionException e) {
            unanswered = "remove cannot be called: " + e.getMessage();
        }
        if (step.hasProcesses()) {
            log.accept(unanswered + "; the processes of the service have ended");
            return Optional.empty();
        }
        return Optional.of(unanswered);
    }

    private Report ask(Order order, long millis, Consumer<String> log)
            throws IOException, InterruptedException, ExecutionException, TimeoutException {
        var pending = new Pending(log, new CompletableFuture<>());
        Session used = send(order, pending);
        try {
            return pending.end().get(millis, TimeUnit.MILLISECONDS);
        } finally {
            leave(used, order.name());
        }
    }

    private synchronized Session send(Order order, Pending pending) throws IOException {
        Session current =
                session != null ? session : start(order.step().request().resolveSibling(COMMAND_FILE));
        session = current;
        current.process().getOutputStream().write(order.line().getBytes(StandardCharsets.UTF_8));
        current.process().getOutputStream().flush();
        current.pending().put(order.name(), pending);
        return current;
    }

    private Session start(Path commandFile) throws IOException {
        List<String> lines = Files.readAllLines(commandFile);
        if (lines.size() < 2) {
            throw new IOException(commandFile + " is damaged. Next: restart ark, which writes it again");
        }
        ProcessBuilder builder = new ProcessBuilder(lines.subList(1, lines.size()))
                .directory(FileAccess.CURRENT.rootDirectory().toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeAll(Release.MARKS);
        builder.environment().put(Release.GUARD, lines.getFirst());
        JavaOptions.hide(builder.environment());
        var started =
                new Session(Processes.CURRENT.startReleaser(builder, Processes.Releaser.KIT_HOST), new HashMap<>());
        Threads.start("release host", () -> listen(started));
        return started;
    }

    private void listen(Session from) {
        String printed = "";
        try (BufferedReader lines = from.process().inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                Optional<Report> report = Report.parse(line);
                report.ifPresent(known -> deliver(from, known));
                printed = report.isPresent() ? printed : line;
            }
        } catch (IOException e) {
            printed = e.toString();
        }
        ended(from, printed);
    }

    private synchronized void deliver(Session from, Report report) {
        Pending pending = from.pending().get(report.name());
        if (pending == null) {
            return;
        }
        switch (report.kind()) {
            case LOG -> pending.log().accept(report.text());
            case STOPPED, FAILED -> pending.end().complete(report);
        }
    }

    private synchronized void ended(Session which, String printed) {
        if (which.equals(session)) {
            session = null;
        }
        which.pending()
                .values()
                .forEach(pending ->
                        pending.end().completeExceptionally(new IOException("its kit-host has exited: " + printed)));
    }

    /** The process exits at the end of its input, once its steps have ended. */
    private synchronized void leave(Session which, String name) throws IOException {
        which.pending().remove(name);
        if (which.pending().isEmpty() && which.equals(session)) {
            session = null;
            which.process().getOutputStream().close();
        }
    }
}

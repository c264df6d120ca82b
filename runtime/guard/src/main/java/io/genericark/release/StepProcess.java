package io.genericark.release;

import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.NetworkAdapters;
import io.genericark.process.Processes;
import io.genericark.process.Services;
import io.genericark.process.Signals;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One release step as a process, in a session of its own. It is killed only after ten times the declared time, and at least a minute: a
 * step that is cut short and restarted might never finish.
 */
final class StepProcess {
    private static final long PATIENCE = 10;
    private static final long SHORTEST_LIMIT_MILLIS = 60_000;
    private static final long SLICE_MILLIS = 50;
    private static final int KEPT_BYTES = 8_192;
    private static final int REPORTED_BYTES = 300;
    private static final Optional<Services> SERVICES = Services.ofMachine();
    private static final Optional<NetworkAdapters> ADAPTERS = NetworkAdapters.ofMachine();

    private StepProcess() {}

    /** Runs it to its end, and logs the last lines that it has printed. Returns what went wrong, if anything did. */
    static Optional<String> run(
            List<String> command,
            Map<String, String> variables,
            long allowedMillis,
            ReleaseHost host,
            Consumer<String> log) {
        return failure(command, variables, allowedMillis, host, log).map(why -> String.join(" ", command) + ": " + why);
    }

    private static Optional<String> failure(
            List<String> command,
            Map<String, String> variables,
            long allowedMillis,
            ReleaseHost host,
            Consumer<String> log) {
        long limitMillis = Math.max(PATIENCE * allowedMillis, SHORTEST_LIMIT_MILLIS);
        long limit = Boottime.nanos() + limitMillis * 1_000_000;
        byte[] said = new byte[0];
        try {
            Optional<DefaultStep> remove = DefaultStep.of(command);
            if (remove.isPresent()) {
                return host.run(remove.get(), allowedMillis, limitMillis, log);
            }
            Optional<String> service = ServiceRelease.serviceOf(command);
            if (service.isPresent() && SERVICES.isPresent()) {
                return ServiceRelease.run(SERVICES.get(), service.get(), limit);
            }
            if (ADAPTERS.isPresent()) {
                Optional<InetAddress> address = AddressRelease.addressOf(command);
                if (address.isPresent()) {
                    return AddressRelease.run(ADAPTERS.get(), address.get());
                }
            }
            Process process = start(command, variables, host.millisLeft(allowedMillis));
            while (!process.waitFor(SLICE_MILLIS, TimeUnit.MILLISECONDS)) {
                said = tail(said, process);
                if (Boottime.nanos() > limit) {
                    Signals.group(process.pid(), Signals.Signal.KILL);
                    return Optional.of(("ended after " + limitMillis + " ms, far beyond the declared " + allowedMillis
                                    + " ms " + text(said))
                            .strip());
                }
            }
            int exit = process.exitValue();
            said = tail(said, process);
            new String(said, StandardCharsets.UTF_8).lines().forEach(log);
            return exit == 0 ? Optional.empty() : Optional.of(("exit " + exit + " " + text(said)).strip());
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.of("interrupted");
        }
    }

    private static Process start(List<String> command, Map<String, String> variables, long millisLeft)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(FileAccess.CURRENT.rootDirectory().toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(FileAccess.CURRENT.nullDevice()));
        builder.environment().keySet().removeAll(Release.MARKS);
        builder.environment().putAll(variables);
        builder.environment().put("ARK_RELEASE_MILLIS", Long.toString(millisLeft));
        return Processes.CURRENT.startReleaser(builder, Processes.Releaser.STEP);
    }

    /**
     * The end of its output so far. Never waits, because a daemon may have kept the pipe open; never lets the pipe fill
     * up.
     */
    private static byte[] tail(byte[] before, Process process) throws IOException {
        InputStream in = process.getInputStream();
        byte[] more = in.readNBytes(in.available());
        byte[] all = new byte[before.length + more.length];
        System.arraycopy(before, 0, all, 0, before.length);
        System.arraycopy(more, 0, all, before.length, more.length);
        return all.length <= KEPT_BYTES ? all : java.util.Arrays.copyOfRange(all, all.length - KEPT_BYTES, all.length);
    }

    private static String text(byte[] said) {
        int length = Math.min(said.length, REPORTED_BYTES);
        return new String(said, said.length - length, length, StandardCharsets.UTF_8).strip();
    }
}

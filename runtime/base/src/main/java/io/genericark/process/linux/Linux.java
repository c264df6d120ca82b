package io.genericark.process.linux;

import io.genericark.process.FileAccess;
import io.genericark.process.Libc;
import io.genericark.process.LocalSockets;
import io.genericark.process.NetworkAdapters;
import io.genericark.process.Platform;
import io.genericark.process.ProcessGroups;
import io.genericark.process.Processes;
import io.genericark.process.Services;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Linux. */
public final class Linux implements Platform {
    private static final int CLOCK_BOOTTIME = 7;

    // struct timespec, as an array of longs
    private static final int TIMESPEC_LONGS = 2;
    private static final int TV_SEC = 0;
    private static final int TV_NSEC = 1;

    @Override
    public long bootNanos() {
        try {
            MemorySegment callState = MemorySegment.ofArray(new int[1]);
            long[] timespec = new long[TIMESPEC_LONGS];
            int result =
                    (int) Libc.CLOCK_GETTIME.invokeExact(callState, CLOCK_BOOTTIME, MemorySegment.ofArray(timespec));
            if (result != 0) {
                throw new IllegalStateException("CLOCK_BOOTTIME cannot be read: errno " + Libc.errno(callState)
                        + ". Leases need this clock; a Linux kernel since 2.6.39 has it");
            }
            return timespec[TV_SEC] * 1_000_000_000L + timespec[TV_NSEC];
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("clock_gettime", e);
        }
    }

    @Override
    public String bootId() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    }

    @Override
    public String machineId() {
        try {
            return Files.readString(Path.of("/etc/machine-id")).strip().toLowerCase(Locale.ROOT);
        } catch (IOException unreadable) {
            return "";
        }
    }

    @Override
    public String hostName() throws IOException {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
    }

    @Override
    public Path configDirectory() {
        return Path.of("/etc/ark");
    }

    @Override
    public Path stateDirectory() {
        return Path.of("/var/lib/ark");
    }

    @Override
    public Path adminSocket() {
        return Path.of("/run/ark/admin.sock");
    }

    @Override
    public String restartCommand() {
        var own = Path.of(Objects.requireNonNullElse(System.getProperty("ark.home"), "/opt/ark"), "systemd", "restart");
        return Files.exists(own) ? own.toString() : "/opt/ark/systemd/restart";
    }

    @Override
    public FileAccess files() {
        return new LinuxFiles();
    }

    @Override
    public Processes processes() {
        return new LinuxProcesses();
    }

    @Override
    public ProcessGroups groups() {
        return new LinuxGroups();
    }

    @Override
    public LocalSockets sockets() {
        return new UnixSockets();
    }

    @Override
    public Optional<Services> services() {
        return Optional.empty();
    }

    @Override
    public boolean isAwaitingAccept(Socket client) throws IOException {
        return AcceptQueues.contain(client);
    }

    @Override
    public Optional<NetworkAdapters> adapters() {
        return Optional.empty();
    }

    @Override
    public String[] arguments(Class<?> main, String[] given) {
        return given;
    }
}

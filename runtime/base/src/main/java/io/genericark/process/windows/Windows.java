package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.genericark.process.FileAccess;
import io.genericark.process.LocalSockets;
import io.genericark.process.NetworkAdapters;
import io.genericark.process.Platform;
import io.genericark.process.ProcessGroups;
import io.genericark.process.Processes;
import io.genericark.process.Services;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Windows. A node needs the rights of an administrator. */
public final class Windows implements Platform {
    private static final long HKEY_LOCAL_MACHINE = 0xFFFFFFFF80000002L;
    private static final int KEY_QUERY_VALUE = 1;
    private static final int REG_OPTION_VOLATILE = 1;
    private static final int RRF_RT_REG_SZ = 2;
    private static final int COMPUTER_NAME_DNS_HOSTNAME = 1;
    private static final int VALUE_BYTES = 256;
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long TICKS_PER_SECOND = counter("QueryPerformanceFrequency");

    /** {@link Platform} calls it by name. */
    public Windows() {}

    /** The performance counter is the same in all processes, and includes sleep. {@code GetTickCount64} has steps of 16 ms. */
    @Override
    public long bootNanos() {
        long ticks = counter("QueryPerformanceCounter");
        return ticks / TICKS_PER_SECOND * NANOS_PER_SECOND
                + ticks % TICKS_PER_SECOND * NANOS_PER_SECOND / TICKS_PER_SECOND;
    }

    private static long counter(String function) {
        try (var win = new Win32()) {
            var value = win.allocate(Long.BYTES);
            var _ = win.call(function, value); // never fails since Windows XP
            return value.get(JAVA_LONG, 0);
        }
    }

    /** Windows has no boot id. A volatile key of the registry lasts until the next boot, so the time of its creation serves as one. */
    @Override
    public String bootId() throws IOException {
        try (var win = new Win32()) {
            var key = win.allocate(Long.BYTES);
            int error = win.call(
                    "RegCreateKeyExW",
                    HKEY_LOCAL_MACHINE,
                    "SOFTWARE\\GenericArkBoot",
                    0,
                    0,
                    REG_OPTION_VOLATILE,
                    KEY_QUERY_VALUE,
                    0,
                    key,
                    0);
            if (error != 0) {
                throw new IOException(Win32.describe(error) + ". Next: run ark as an administrator");
            }
            var written = win.allocate(Long.BYTES);
            error = win.call("RegQueryInfoKeyW", key.get(JAVA_LONG, 0), 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, written);
            var _ = win.call("RegCloseKey", key.get(JAVA_LONG, 0));
            if (error != 0) {
                throw new IOException(Win32.describe(error));
            }
            return Long.toHexString(written.get(JAVA_LONG, 0));
        }
    }

    @Override
    public String machineId() {
        try (var win = new Win32()) {
            var value = win.allocate(VALUE_BYTES);
            int error = win.call(
                    "RegGetValueW",
                    HKEY_LOCAL_MACHINE,
                    "SOFTWARE\\Microsoft\\Cryptography",
                    "MachineGuid",
                    RRF_RT_REG_SZ,
                    0,
                    value,
                    win.dword(VALUE_BYTES));
            return error == 0 ? Win32.text(value).toLowerCase(Locale.ROOT) : "";
        }
    }

    @Override
    public String hostName() throws IOException {
        try (var win = new Win32()) {
            var name = win.allocate(VALUE_BYTES);
            win.require("GetComputerNameExW", COMPUTER_NAME_DNS_HOSTNAME, name, win.dword(VALUE_BYTES / 2));
            return Win32.text(name).toLowerCase(Locale.ROOT);
        }
    }

    @Override
    public Path configDirectory() {
        return Path.of(variable("ProgramData", "C:\\ProgramData"), "ark");
    }

    @Override
    public Path stateDirectory() {
        return configDirectory().resolve("state");
    }

    @Override
    public Path adminSocket() {
        return configDirectory().resolve("run").resolve("admin.sock");
    }

    @Override
    public String restartCommand() {
        return "Restart-Service ark";
    }

    static Path systemDirectory() {
        return Path.of(variable("SystemRoot", "C:\\Windows"), "System32");
    }

    /** An environment variable. It is looked up by name, because only that form of {@code getenv} ignores the case. */
    private static String variable(String name, String otherwise) {
        return Objects.requireNonNullElse(System.getenv(name), otherwise);
    }

    @Override
    public FileAccess files() {
        return new WindowsFiles();
    }

    @Override
    public Processes processes() {
        return new WindowsProcesses();
    }

    @Override
    public ProcessGroups groups() {
        return Jobs.OF_THIS_PROCESS;
    }

    @Override
    public LocalSockets sockets() {
        return new NamedPipes();
    }

    @Override
    public Optional<Services> services() {
        return Optional.of(new WindowsServices());
    }

    @Override
    public boolean isAwaitingAccept(Socket client) {
        return false;
    }

    @Override
    public Optional<NetworkAdapters> adapters() {
        return Optional.of(new WindowsAdapters());
    }

    @Override
    public String[] arguments(Class<?> main, String[] given) {
        try (var win = new Win32()) {
            var line = win.allocate(Long.BYTES);
            line.set(JAVA_LONG, 0, win.callForHandle("GetCommandLineW"));
            List<String> all = CommandLines.split(Win32.textAt(line, 0));
            int at = all.indexOf(main.getName());
            return at < 0 ? given : all.subList(at + 1, all.size()).toArray(String[]::new);
        }
    }
}

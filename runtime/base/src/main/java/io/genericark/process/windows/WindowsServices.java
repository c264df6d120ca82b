package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.genericark.process.Services;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The service control manager. Each call opens its own handles, with only the rights that it needs. */
final class WindowsServices implements Services {
    static final int SERVICE_WIN32_OWN_PROCESS = 0x10;

    static final int SERVICE_STOPPED = 1;
    static final int SERVICE_START_PENDING = 2;
    static final int SERVICE_STOP_PENDING = 3;
    static final int SERVICE_RUNNING = 4;

    static final int SERVICE_CONTROL_STOP = 1;

    private static final int SC_MANAGER_CONNECT = 1;
    private static final int SC_MANAGER_CREATE_SERVICE = 2;

    private static final int SERVICE_QUERY_CONFIG = 1;
    private static final int SERVICE_CHANGE_CONFIG = 2;
    private static final int SERVICE_QUERY_STATUS = 4;
    private static final int SERVICE_ENUMERATE_DEPENDENTS = 8;
    private static final int SERVICE_START = 0x10;
    private static final int SERVICE_STOP = 0x20;

    private static final int SERVICE_AUTO_START = 2;
    private static final int SERVICE_DEMAND_START = 3;
    private static final int SERVICE_DISABLED = 4;

    private static final int SERVICE_NO_CHANGE = -1;
    private static final int SERVICE_ERROR_NORMAL = 1;
    private static final int SERVICE_ACTIVE = 1;
    private static final int SERVICE_RUNS_IN_SYSTEM_PROCESS = 1;

    private static final int SERVICE_CONFIG_DESCRIPTION = 1;
    private static final int SERVICE_CONFIG_FAILURE_ACTIONS = 2;
    private static final int SERVICE_CONFIG_PRESHUTDOWN_INFO = 7;
    private static final int SC_ACTION_RESTART = 1;

    private static final int SYNCHRONIZE = 0x100000;

    private static final int ERROR_INVALID_PARAMETER = 87;
    private static final int ERROR_SERVICE_ALREADY_RUNNING = 1056;
    private static final int ERROR_SERVICE_DOES_NOT_EXIST = 1060;
    private static final int ERROR_SERVICE_CANNOT_ACCEPT_CTRL = 1061;
    private static final int ERROR_SERVICE_NOT_ACTIVE = 1062;
    private static final int ERROR_SERVICE_SPECIFIC_ERROR = 1066;
    private static final int ERROR_SERVICE_NEVER_STARTED = 1077;

    // SERVICE_STATUS_PROCESS, which begins as SERVICE_STATUS
    private static final int STATUS_BYTES = 36;
    private static final long STATUS_STATE = 4;
    private static final long STATUS_EXIT = 12;
    private static final long STATUS_SPECIFIC_EXIT = 16;
    private static final long STATUS_PID = 28;
    private static final long STATUS_FLAGS = 32;

    // QUERY_SERVICE_CONFIGW, with its strings
    private static final int CONFIG_BYTES = 8 * 1024;
    private static final long CONFIG_START_TYPE = 4;

    // ENUM_SERVICE_STATUSW
    private static final int DEPENDENT_BYTES = 48;
    private static final int ALL_DEPENDENTS_BYTES = 64_000;

    // SERVICE_FAILURE_ACTIONSW
    private static final int FAILURE_BYTES = 40;
    private static final long FAILURE_COUNT = 24;
    private static final long FAILURE_ACTIONS = 32;

    private static final Duration RESTART_AFTER = Duration.ofSeconds(2);

    /** The time that the service gets before a shutdown. The default of 10 seconds is too short to move services. */
    private static final Duration BEFORE_SHUTDOWN = Duration.ofMinutes(5);

    /** A handle of the manager or of a service, which {@code CloseHandle} does not take. */
    private record Open(Win32 win, long handle) implements AutoCloseable {
        static Open of(long handle, Win32 win, String what) throws IOException {
            if (handle == 0) {
                throw win.failure(what);
            }
            return new Open(win, handle);
        }

        @Override
        public void close() {
            var _ = win.call("CloseServiceHandle", handle); // fails only for a number that is no handle
        }
    }

    private static Open manager(Win32 win, int access) throws IOException {
        return Open.of(win.callForHandle("OpenSCManagerW", 0, 0, access), win, "cannot open the service manager");
    }

    /** Opens a service and applies {@code use} to it; empty if there is no such service. */
    private static <T> Optional<T> find(String name, int access, Handle.Use<T> use) throws IOException {
        try (var win = new Win32();
                var manager = manager(win, SC_MANAGER_CONNECT)) {
            long handle = win.callForHandle("OpenServiceW", manager.handle(), name, access);
            if (handle == 0 && win.error() == ERROR_SERVICE_DOES_NOT_EXIST) {
                return Optional.empty();
            }
            try (var service = Open.of(handle, win, "cannot open the service " + name)) {
                return Optional.of(use.with(win, service.handle()));
            }
        }
    }

    private static <T> T use(String name, int access, Handle.Use<T> use) throws IOException {
        return find(name, access, use).orElseThrow(() -> new IOException("there is no service " + name));
    }

    @Override
    public Optional<Status> status(String name) throws IOException {
        return find(name, SERVICE_QUERY_STATUS | SERVICE_QUERY_CONFIG, (win, service) -> {
            var config = win.allocate(CONFIG_BYTES);
            win.require("QueryServiceConfigW", service, config, CONFIG_BYTES, win.dword(0));
            var status = win.allocate(STATUS_BYTES);
            win.require("QueryServiceStatusEx", service, 0, status, STATUS_BYTES, win.dword(0));
            long pid = Integer.toUnsignedLong(status.get(JAVA_INT, STATUS_PID));
            State reported = state(status.get(JAVA_INT, STATUS_STATE));
            State state = reported != State.STOPPED && pid != 0 && hasEnded(win, pid) ? State.STOPPED : reported;
            // Both types count: after a change of the configuration, the process is still the old one.
            int types = config.get(JAVA_INT, 0) & (state == State.STOPPED ? -1 : status.get(JAVA_INT, 0));
            return new Status(
                    state,
                    state == State.STOPPED ? 0 : pid,
                    exit(status),
                    startType(config.get(JAVA_INT, CONFIG_START_TYPE)),
                    (types & SERVICE_WIN32_OWN_PROCESS) != 0
                            && status.get(JAVA_INT, STATUS_FLAGS) != SERVICE_RUNS_IN_SYSTEM_PROCESS);
        });
    }

    /** The manager learns of a crash a moment later. A process that refuses access has not ended. */
    private static boolean hasEnded(Win32 win, long pid) {
        long handle = win.callForHandle("OpenProcess", SYNCHRONIZE, 0, pid);
        if (handle == 0) {
            return win.error() == ERROR_INVALID_PARAMETER;
        }
        try (var process = new Handle(handle)) {
            return win.call("WaitForSingleObject", process.value(), 0) == 0;
        }
    }

    private static State state(int state) {
        return switch (state) {
            case SERVICE_STOPPED -> State.STOPPED;
            case SERVICE_START_PENDING -> State.STARTING;
            case SERVICE_STOP_PENDING -> State.STOPPING;
            case SERVICE_RUNNING -> State.RUNNING;
            default -> State.PAUSED;
        };
    }

    private static String exit(MemorySegment status) {
        int error = status.get(JAVA_INT, STATUS_EXIT);
        return switch (error) {
            case 0, ERROR_SERVICE_NEVER_STARTED -> "";
            case ERROR_SERVICE_SPECIFIC_ERROR -> "its own error " + status.get(JAVA_INT, STATUS_SPECIFIC_EXIT);
            default -> Win32.describe(error);
        };
    }

    private static StartType startType(int type) {
        return switch (type) {
            case SERVICE_DISABLED -> StartType.DISABLED;
            case SERVICE_DEMAND_START -> StartType.MANUAL;
            default -> StartType.AUTOMATIC;
        };
    }

    private static int number(StartType type) {
        return switch (type) {
            case AUTOMATIC -> SERVICE_AUTO_START;
            case MANUAL -> SERVICE_DEMAND_START;
            case DISABLED -> SERVICE_DISABLED;
        };
    }

    @Override
    public void start(String name) throws IOException {
        use(name, SERVICE_START, (win, service) -> {
            if (win.call("StartServiceW", service, 0, 0) == 0 && win.error() != ERROR_SERVICE_ALREADY_RUNNING) {
                throw new IOException(Win32.describe(win.error()));
            }
            return true;
        });
    }

    @Override
    public void stop(String name) throws IOException {
        use(name, SERVICE_STOP, (win, service) -> {
            if (win.call("ControlService", service, SERVICE_CONTROL_STOP, win.allocate(STATUS_BYTES)) == 0
                    && win.error() != ERROR_SERVICE_NOT_ACTIVE
                    && win.error() != ERROR_SERVICE_CANNOT_ACCEPT_CTRL) {
                throw new IOException(Win32.describe(win.error()));
            }
            return true;
        });
    }

    @Override
    public List<String> runningDependents(String name) throws IOException {
        return use(name, SERVICE_ENUMERATE_DEPENDENTS, (win, service) -> {
            var all = win.allocate(ALL_DEPENDENTS_BYTES);
            var count = win.dword(0);
            win.require(
                    "EnumDependentServicesW", service, SERVICE_ACTIVE, all, ALL_DEPENDENTS_BYTES, win.dword(0), count);
            List<String> names = new ArrayList<>();
            for (long i = 0; i < count.get(JAVA_INT, 0); i++) {
                names.add(Win32.textAt(all, i * DEPENDENT_BYTES));
            }
            return names;
        });
    }

    @Override
    public void setStartType(String name, StartType type) throws IOException {
        use(name, SERVICE_CHANGE_CONFIG, (win, service) -> change(win, service, type, MemorySegment.NULL));
    }

    /** @param commandLine {@code NULL} to keep it */
    private static boolean change(Win32 win, long service, StartType type, MemorySegment commandLine)
            throws IOException {
        win.require(
                "ChangeServiceConfigW",
                service,
                SERVICE_NO_CHANGE,
                number(type),
                SERVICE_NO_CHANGE,
                commandLine,
                0,
                0,
                0,
                0,
                0,
                0);
        return true;
    }

    @Override
    public void install(String name, String description, List<String> command, StartType type) throws IOException {
        String line = CommandLines.ofProgram(command);
        if (find(name, SERVICE_CHANGE_CONFIG, (win, service) -> change(win, service, type, win.wide(line)))
                .isEmpty()) {
            create(name, line, type);
        }
        use(name, SERVICE_CHANGE_CONFIG | SERVICE_START, (win, service) -> {
            var text = win.allocate(Long.BYTES);
            text.set(JAVA_LONG, 0, win.wide(description).address());
            win.require("ChangeServiceConfig2W", service, SERVICE_CONFIG_DESCRIPTION, text);
            win.require("ChangeServiceConfig2W", service, SERVICE_CONFIG_FAILURE_ACTIONS, restartAlways(win));
            var millis = win.dword((int) BEFORE_SHUTDOWN.toMillis());
            win.require("ChangeServiceConfig2W", service, SERVICE_CONFIG_PRESHUTDOWN_INFO, millis);
            return true;
        });
    }

    private static void create(String name, String line, StartType type) throws IOException {
        try (var win = new Win32();
                var manager = manager(win, SC_MANAGER_CREATE_SERVICE)) {
            long service = win.callForHandle(
                    "CreateServiceW",
                    manager.handle(),
                    name,
                    name,
                    SERVICE_QUERY_STATUS,
                    SERVICE_WIN32_OWN_PROCESS,
                    number(type),
                    SERVICE_ERROR_NORMAL,
                    line,
                    0,
                    0,
                    0,
                    0,
                    0);
            Open.of(service, win, "cannot create the service " + name).close();
        }
    }

    /** The failure actions that always restart the service. One is enough: the last action is repeated for all later failures. */
    private static MemorySegment restartAlways(Win32 win) {
        var restart = win.allocate(2L * Integer.BYTES);
        restart.setAtIndex(JAVA_INT, 0, SC_ACTION_RESTART);
        restart.setAtIndex(JAVA_INT, 1, (int) RESTART_AFTER.toMillis());
        var actions = win.allocate(FAILURE_BYTES);
        actions.set(JAVA_INT, FAILURE_COUNT, 1);
        actions.set(JAVA_LONG, FAILURE_ACTIONS, restart.address());
        return actions;
    }

    @Override
    public OwnService connect(String name) throws IOException {
        return ServiceProcess.connect(name);
    }
}

package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A job object: processes, all that they start, and the jobs inside it. Thread-safe. */
final class Job implements AutoCloseable {
    static final int BREAKAWAY_OK = 0x800;
    static final int KILL_ON_JOB_CLOSE = 0x2000;

    private static final int JOB_OBJECT_ALL_ACCESS = 0x1F001F;
    private static final int BASIC_PROCESS_ID_LIST = 3;
    private static final int EXTENDED_LIMIT_INFORMATION = 9;
    private static final int LIMITS_BYTES = 144;
    private static final long LIMITS_FLAGS = 16;
    private static final int ERROR_MORE_DATA = 234;
    private static final int USUAL_PROCESSES = 64;
    private static final int PROCESS_DUP_HANDLE = 0x40;
    private static final int DUPLICATE_SAME_ACCESS = 2;
    /** {@code SYNCHRONIZE}, {@code PROCESS_QUERY_LIMITED_INFORMATION} and {@code PROCESS_TERMINATE}. */
    private static final int TO_KILL = 0x101001;

    private final Handle job;
    private final boolean isNew;

    private Job(Handle job, boolean isNew) {
        this.job = job;
        this.isNew = isNew;
    }

    static Job unnamed() throws IOException {
        try (var win = new Win32()) {
            return new Job(Handle.of(win.callForHandle("CreateJobObjectW", 0, 0), win, "CreateJobObjectW"), true);
        }
    }

    /** Creates the job, or opens it. It keeps its name as long as any process has it open. */
    static Job named(String name) throws IOException {
        try (var win = new Win32()) {
            long handle = win.callForHandle(
                    "CreateJobObjectW", Security.attributes(win, Security.privateDescriptor("", "GA")), name);
            boolean existed = win.error() == Win32.ERROR_ALREADY_EXISTS;
            Handle job = Handle.of(handle, win, "cannot create the job " + name);
            return existed ? checked(job, name) : new Job(job, true);
        }
    }

    /** Opens a named job; empty if there is none. */
    static Optional<Job> open(String name) throws IOException {
        try (var win = new Win32()) {
            long handle = win.callForHandle("OpenJobObjectW", JOB_OBJECT_ALL_ACCESS, 0, name);
            return handle == 0 && win.error() == Win32.ERROR_FILE_NOT_FOUND
                    ? Optional.empty()
                    : Optional.of(checked(Handle.of(handle, win, "cannot open the job " + name), name));
        }
    }

    private static Job checked(Handle job, String name) throws IOException {
        try {
            Security.requireOurs(job, "the job " + name);
            return new Job(job, false);
        } catch (IOException e) {
            job.close();
            throw e;
        }
    }

    /** Whether this process has just created it. */
    boolean isNew() {
        return isNew;
    }

    /** Replaces its limits. */
    void limit(int flags) throws IOException {
        job.use((win, handle) -> {
            var limits = win.allocate(LIMITS_BYTES);
            limits.set(JAVA_INT, LIMITS_FLAGS, flags);
            win.require("SetInformationJobObject", handle, EXTENDED_LIMIT_INFORMATION, limits, LIMITS_BYTES);
            return true;
        });
    }

    /**
     * The raw handle, for creating a process while the caller keeps this open. This job is inside the other jobs of that
     * process from then on.
     */
    long handle() {
        return job.value();
    }

    /** Gives another process a handle, so that the job keeps its name as long as that process lives. */
    void keepOpenIn(long pid) throws IOException {
        job.use((win, handle) -> {
            try (var holder =
                    Handle.of(win.callForHandle("OpenProcess", PROCESS_DUP_HANDLE, 0, pid), win, "OpenProcess")) {
                win.require(
                        "DuplicateHandle",
                        Win32.CURRENT_PROCESS,
                        handle,
                        holder.value(),
                        win.allocate(Long.BYTES),
                        0,
                        0,
                        DUPLICATE_SAME_ACCESS);
            }
            return true;
        });
    }

    /** The ids of its processes, and of those in the jobs inside it. */
    List<Long> processes() throws IOException {
        return job.use((win, handle) -> {
            for (long room = USUAL_PROCESSES; true; room *= 2) {
                var list = win.allocate((1 + room) * Long.BYTES); // two counts of 32 bits, then the ids
                if (win.call("QueryInformationJobObject", handle, BASIC_PROCESS_ID_LIST, list, list.byteSize(), 0)
                        == 0) {
                    if (win.error() != ERROR_MORE_DATA) {
                        throw win.failure("QueryInformationJobObject");
                    }
                } else if (list.getAtIndex(JAVA_INT, 1) < room) {
                    long[] ids = list.asSlice(Long.BYTES, (long) Long.BYTES * list.getAtIndex(JAVA_INT, 1))
                            .toArray(JAVA_LONG);
                    return Arrays.stream(ids).boxed().toList();
                }
            }
        });
    }

    /** A handle to kill and await one of its processes; empty if that refuses access, or has ended and its id may be another's. */
    Optional<Handle> member(long pid) throws IOException {
        return job.use((win, handle) -> {
            long process = win.callForHandle("OpenProcess", TO_KILL, 0, pid);
            if (process == 0) {
                return Optional.<Handle>empty();
            }
            var isInside = win.dword(0);
            if (win.call("IsProcessInJob", process, handle, isInside) == 0 || isInside.get(JAVA_INT, 0) == 0) {
                Handle.close(process);
                return Optional.<Handle>empty();
            }
            return Optional.of(new Handle(process));
        });
    }

    /** Begins to end all its processes, which cannot prevent that. */
    void terminate() throws IOException {
        job.use((win, handle) -> {
            win.require("TerminateJobObject", handle, WindowsProcess.KILLED);
            return true;
        });
    }

    @Override
    public void close() {
        job.close();
    }
}

package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.genericark.process.FileAccess;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.MemorySegment;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Creates a process inside its jobs, so that it is in them whenever this process dies. {@link ProcessBuilder#start} cannot do that, and it lets a
 * child inherit more than its three streams. For one thread.
 */
final class ProcessStart implements AutoCloseable {
    static final int CREATE_NEW_PROCESS_GROUP = 0x200;
    static final int CREATE_BREAKAWAY_FROM_JOB = 0x01000000;
    static final int CREATE_NO_WINDOW = 0x08000000;

    private static final int CREATE_SUSPENDED = 4;
    private static final int CREATE_UNICODE_ENVIRONMENT = 0x400;
    private static final int EXTENDED_STARTUPINFO_PRESENT = 0x80000;
    private static final int PROC_THREAD_ATTRIBUTE_HANDLE_LIST = 0x20002;
    private static final int PROC_THREAD_ATTRIBUTE_JOB_LIST = 0x2000D;
    private static final int STARTF_USESTDHANDLES = 0x100;
    private static final int HANDLE_FLAG_INHERIT = 1;
    /** {@code FILE_GENERIC_WRITE} without {@code FILE_WRITE_DATA}: every write goes to the end. */
    private static final int APPEND = 0x120114;

    private static final int PIPE_BYTES = 64 * 1024;

    // STARTUPINFOEXW
    private static final int STARTUP_BYTES = 112;
    private static final long STARTUP_FLAGS = 60;
    private static final long STARTUP_STREAMS = 80;
    private static final long STARTUP_ATTRIBUTES = 104;

    // PROCESS_INFORMATION
    private static final int CREATED_BYTES = 24;
    private static final long CREATED_THREAD = 8;
    private static final long CREATED_ID = 16;

    private final Win32 win = new Win32();
    private final List<Handle> ofChild = new ArrayList<>();
    private final List<Handle> ofParent = new ArrayList<>();

    private ProcessStart() {}

    /** @param jobs the outermost first; the caller keeps them open */
    static WindowsProcess start(ProcessBuilder builder, int flags, List<Job> jobs) throws IOException {
        try (var start = new ProcessStart()) {
            return start.run(builder, flags, jobs);
        }
    }

    /** Finds a program. A bare name is searched in {@code PATH} only, never in the working directory. */
    static Optional<Path> find(String program, Path directory, String path) {
        boolean isName = !program.contains("\\") && !program.contains("/");
        return (isName ? Arrays.stream(path.split(";", -1)) : Stream.of("."))
                .filter(entry -> !entry.isEmpty())
                .flatMap(entry -> findIn(directory, entry.replace("\"", ""), program).stream())
                .findFirst();
    }

    private static Optional<Path> findIn(Path directory, String entry, String program) {
        try {
            Path place = directory.resolve(entry);
            return Stream.of(place.resolve(program), FileAccess.CURRENT.program(place, program))
                    .filter(FileAccess.CURRENT::isExecutable)
                    .map(Path::normalize)
                    .findFirst();
        } catch (InvalidPathException noPath) {
            return Optional.empty(); // Windows skips such an entry, too
        }
    }

    private WindowsProcess run(ProcessBuilder builder, int flags, List<Job> jobs) throws IOException {
        Path directory = (builder.directory() == null
                        ? Path.of("")
                        : builder.directory().toPath())
                .toAbsolutePath()
                .normalize();
        Map<String, String> environment = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        environment.putAll(builder.environment());
        builder.environment().forEach((name, value) -> {
            if (!value.equals(System.getenv(name))) {
                environment.put(name, value); // a caller's PATH replaces the inherited Path
            }
        });
        List<String> argv = new ArrayList<>(builder.command());
        Path program = find(argv.getFirst(), directory, environment.getOrDefault("PATH", ""))
                .orElseThrow(() -> new IOException(
                        "there is no such program with one of the endings " + String.join(" ", WindowsFiles.PROGRAMS)));
        argv.set(0, program.toString());
        boolean isBatch = CommandLines.isBatchFile(program.toString());
        String line = CommandLines.of(argv, environment);

        Optional<Handle> in = input(builder.redirectInput());
        Optional<Handle> out = output(builder.redirectOutput());
        Optional<Handle> err = builder.redirectErrorStream() ? Optional.empty() : output(builder.redirectError());
        var created = win.allocate(CREATED_BYTES);
        var attributes = attributes(jobs);
        try {
            win.require(
                    "CreateProcessW",
                    (isBatch ? Windows.systemDirectory().resolve("cmd.exe") : program).toString(),
                    line,
                    0,
                    0,
                    1,
                    flags | CREATE_SUSPENDED | CREATE_UNICODE_ENVIRONMENT | EXTENDED_STARTUPINFO_PRESENT,
                    CommandLines.environment(environment),
                    directory.toString(),
                    startup(attributes),
                    created);
        } finally {
            var _ = win.call("DeleteProcThreadAttributeList", attributes);
        }
        var process = new Handle(created.get(JAVA_LONG, 0));
        try (var thread = new Handle(created.get(JAVA_LONG, CREATED_THREAD))) {
            var started = new WindowsProcess(
                    process, Integer.toUnsignedLong(created.get(JAVA_INT, CREATED_ID)), in, out, err);
            if (win.call("ResumeThread", thread.value()) == -1) {
                throw win.failure("ResumeThread");
            }
            ofParent.clear();
            return started;
        } catch (IOException | RuntimeException | Error e) {
            var _ = win.call("TerminateProcess", process.value(), WindowsProcess.KILLED);
            process.close();
            throw e;
        }
    }

    /** Returns this process's end, if it is a pipe. */
    private Optional<Handle> input(Redirect redirect) throws IOException {
        File file = redirect.file();
        if (file == null) {
            return Optional.of(pipe(redirect, 0));
        }
        ofChild.add(WindowsFiles.open(file.toPath(), WindowsFiles.GENERIC_READ, WindowsFiles.OPEN_EXISTING));
        return Optional.empty();
    }

    private Optional<Handle> output(Redirect redirect) throws IOException {
        File file = redirect.file();
        if (file == null) {
            return Optional.of(pipe(redirect, 1));
        }
        ofChild.add(
                redirect.type() == Redirect.Type.APPEND
                        ? WindowsFiles.open(file.toPath(), APPEND, WindowsFiles.OPEN_ALWAYS)
                        : WindowsFiles.open(file.toPath(), WindowsFiles.GENERIC_WRITE, WindowsFiles.CREATE_ALWAYS));
        return Optional.empty();
    }

    /**
     * This process's end is never inheritable: a guard must see its pipe close when the node dies.
     *
     * @param childEnd 0 if the child reads, 1 if it writes
     */
    private Handle pipe(Redirect redirect, int childEnd) throws IOException {
        if (redirect.type() != Redirect.Type.PIPE) {
            throw new IllegalArgumentException("a child's stream is a file or a pipe, not " + redirect);
        }
        var ends = win.allocate(2L * Long.BYTES);
        win.require("CreatePipe", ends, ends.asSlice(Long.BYTES), 0, PIPE_BYTES);
        ofChild.add(new Handle(ends.getAtIndex(JAVA_LONG, childEnd)));
        ofParent.add(new Handle(ends.getAtIndex(JAVA_LONG, 1 - childEnd)));
        return ofParent.getLast();
    }

    /** The attribute list that lets the child inherit its streams and nothing else, and puts it into its jobs. */
    private MemorySegment attributes(List<Job> jobs) throws IOException {
        var handles = win.allocate((long) Long.BYTES * ofChild.size());
        for (int i = 0; i < ofChild.size(); i++) {
            win.require("SetHandleInformation", ofChild.get(i).value(), HANDLE_FLAG_INHERIT, HANDLE_FLAG_INHERIT);
            handles.setAtIndex(JAVA_LONG, i, ofChild.get(i).value());
        }
        var size = win.allocate(Long.BYTES);
        var _ = win.call("InitializeProcThreadAttributeList", 0, 2, 0, size); // fails, and sets the size
        var attributes = win.allocate(size.get(JAVA_LONG, 0));
        win.require("InitializeProcThreadAttributeList", attributes, 2, 0, size);
        set(attributes, PROC_THREAD_ATTRIBUTE_HANDLE_LIST, handles);
        if (!jobs.isEmpty()) {
            long[] numbers = jobs.stream().mapToLong(Job::handle).toArray();
            set(
                    attributes,
                    PROC_THREAD_ATTRIBUTE_JOB_LIST,
                    win.allocate((long) Long.BYTES * numbers.length).copyFrom(MemorySegment.ofArray(numbers)));
        }
        return attributes;
    }

    private void set(MemorySegment attributes, int attribute, MemorySegment value) throws IOException {
        win.require("UpdateProcThreadAttribute", attributes, 0, attribute, value, value.byteSize(), 0, 0);
    }

    private MemorySegment startup(MemorySegment attributes) {
        var startup = win.allocate(STARTUP_BYTES);
        startup.set(JAVA_INT, 0, STARTUP_BYTES);
        startup.set(JAVA_INT, STARTUP_FLAGS, STARTF_USESTDHANDLES);
        List<Handle> streams =
                List.of(ofChild.get(0), ofChild.get(1), ofChild.getLast()); // errors may share the output
        for (int i = 0; i < streams.size(); i++) {
            startup.set(
                    JAVA_LONG,
                    STARTUP_STREAMS + (long) i * Long.BYTES,
                    streams.get(i).value());
        }
        startup.set(JAVA_LONG, STARTUP_ATTRIBUTES, attributes.address());
        return startup;
    }

    @Override
    public void close() {
        ofChild.forEach(Handle::close);
        ofParent.forEach(Handle::close);
        win.close();
    }
}

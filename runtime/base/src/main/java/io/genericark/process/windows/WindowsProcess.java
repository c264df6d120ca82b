package io.genericark.process.windows;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.MemorySegment;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A child that {@link ProcessStart} has created. A thread waits for its end. Thread-safe. */
final class WindowsProcess extends Process {
    /** The exit code of what we terminate: the same as after SIGKILL. */
    static final int KILLED = 137;

    private static final int INFINITE = -1;
    private static final long STACK_BYTES = 256 * 1024;

    private final Handle process;
    private final ProcessHandle identity;
    private final OutputStream in;
    private final InputStream out;
    private final InputStream err;
    private final CompletableFuture<Integer> exit = new CompletableFuture<>();

    /** Wraps a process that is still suspended, with this process's ends of its pipes. */
    WindowsProcess(Handle process, long pid, Optional<Handle> in, Optional<Handle> out, Optional<Handle> err)
            throws IOException {
        this.process = process;
        this.identity = ProcessHandle.of(pid).orElseThrow(() -> new IOException("it was killed before it began"));
        this.in = in.isPresent() ? new ToChild(in.get()) : OutputStream.nullOutputStream();
        this.out = out.isPresent() ? new FromChild(out.get()) : InputStream.nullInputStream();
        this.err = err.isPresent() ? new FromChild(err.get()) : InputStream.nullInputStream();
        Thread.ofPlatform()
                .name("exit of " + pid)
                .daemon()
                .stackSize(STACK_BYTES)
                .start(this::awaitExit);
    }

    private void awaitExit() {
        try {
            exit.complete(process.use((win, handle) -> {
                var code = win.dword(0);
                if (win.call("WaitForSingleObject", handle, INFINITE) != 0) {
                    throw win.failure("WaitForSingleObject");
                }
                win.require("GetExitCodeProcess", handle, code);
                return code.get(JAVA_INT, 0);
            }));
        } catch (IOException e) {
            exit.completeExceptionally(e);
        }
        process.close();
    }

    @Override
    public OutputStream getOutputStream() {
        return in;
    }

    @Override
    public InputStream getInputStream() {
        return out;
    }

    @Override
    public InputStream getErrorStream() {
        return err;
    }

    @Override
    public int waitFor() throws InterruptedException {
        var _ = waitFor(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        return exitValue();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        try {
            exit.get(timeout, unit);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for process " + pid(), e);
        }
    }

    @Override
    public int exitValue() {
        if (isAlive()) {
            throw new IllegalThreadStateException("process " + pid() + " has not exited");
        }
        return exit.join();
    }

    @Override
    public boolean isAlive() {
        return !exit.isDone();
    }

    @Override
    public CompletableFuture<Process> onExit() {
        return exit.thenApply(_ -> this);
    }

    @Override
    public void destroy() {
        try {
            var _ = process.use((win, handle) -> win.call("TerminateProcess", handle, KILLED)); // fails if it has ended
        } catch (IOException ended) {
            return;
        }
    }

    @Override
    public boolean supportsNormalTermination() {
        return false;
    }

    @Override
    public ProcessHandle toHandle() {
        return identity;
    }

    private static final class ToChild extends OutputStream {
        private final Handle pipe;

        ToChild(Handle pipe) {
            this.pipe = pipe;
        }

        @Override
        public void write(int b) throws IOException {
            write(new byte[] {(byte) b}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; ) {
                var rest = MemorySegment.ofArray(bytes).asSlice(offset + done, length - done);
                done += pipe.use((win, handle) -> {
                    var written = win.dword(0);
                    win.require(
                            "WriteFile",
                            handle,
                            win.allocate(rest.byteSize()).copyFrom(rest),
                            rest.byteSize(),
                            written,
                            0);
                    return written.get(JAVA_INT, 0);
                });
            }
        }

        @Override
        public void close() {
            pipe.close();
        }
    }

    private static final class FromChild extends InputStream {
        private final Handle pipe;

        FromChild(Handle pipe) {
            this.pipe = pipe;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return pipe.use((win, handle) -> {
                var buffer = win.allocate(length);
                var read = win.dword(0);
                while (length > 0 && read.get(JAVA_INT, 0) == 0) { // the child may write nothing
                    if (win.call("ReadFile", handle, buffer, length, read, 0) == 0) {
                        if (win.error() == Win32.ERROR_BROKEN_PIPE) {
                            return -1;
                        }
                        throw win.failure("ReadFile");
                    }
                }
                MemorySegment.copy(buffer, JAVA_BYTE, 0, bytes, offset, read.get(JAVA_INT, 0));
                return read.get(JAVA_INT, 0);
            });
        }

        /** 0, too, when the child has closed its end. */
        @Override
        public int available() throws IOException {
            return pipe.use((win, handle) -> {
                var waiting = win.dword(0);
                return win.call("PeekNamedPipe", handle, 0, 0, 0, waiting, 0) == 0 ? 0 : waiting.get(JAVA_INT, 0);
            });
        }

        @Override
        public void close() {
            pipe.close();
        }
    }
}

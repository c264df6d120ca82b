package io.genericark.shell;

import io.genericark.core.Message;
import io.genericark.shell.session.Exit;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The output of commands. Remembers why a write failed, which a {@link PrintWriter} does not. */
final class StandardOutput {
    private final PrintWriter writer;
    private final Consumer<Message> errors;
    private volatile @Nullable IOException failure;
    private boolean reported;

    /** @param errors is told of a failure, once */
    StandardOutput(OutputStream stream, Consumer<Message> errors) {
        this.errors = errors;
        writer = new PrintWriter(new OutputStreamWriter(new Recording(stream), StandardCharsets.UTF_8));
    }

    PrintWriter writer() {
        return writer;
    }

    /** The exit code of a command that returned this one: 1 if output was lost. A reader that has closed the pipe wanted no more. */
    int exitCode(int returned) {
        writer.flush();
        var failed = failure;
        if (failed == null || isBrokenPipe(failed)) {
            return returned;
        }
        if (!reported) {
            reported = true;
            errors.accept(Message.of(
                    "standard output cannot be written: {}. The output is incomplete, but any change was made."
                            + " Next: redirect it to a file that you can write, on a disk with free space",
                    failed.getMessage()));
        }
        return Exit.FAILED.code();
    }

    /**
     * Whether an error is a broken pipe. Java gives only its text, in the user's language, so this breaks a pipe of its
     * own, and compares.
     */
    private static boolean isBrokenPipe(IOException failed) {
        try {
            var pipe = Pipe.open();
            pipe.source().close();
            try (var sink = pipe.sink()) {
                sink.write(ByteBuffer.allocate(1));
            }
            return false;
        } catch (IOException broken) {
            return Objects.equals(broken.getMessage(), failed.getMessage());
        }
    }

    private final class Recording extends FilterOutputStream {
        Recording(OutputStream stream) {
            super(stream);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e;
                throw e;
            }
        }
    }
}

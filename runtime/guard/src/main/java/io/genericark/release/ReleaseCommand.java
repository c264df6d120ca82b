package io.genericark.release;

import io.genericark.process.FileAccess;
import io.genericark.process.JavaOptions;
import io.genericark.process.Processes;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * How to start a process that releases everything a node holds, and then ends: a guard without a node.
 *
 * @param command a program and its arguments
 * @param input its standard input; it starts when the input ends
 */
public record ReleaseCommand(List<String> command, String input) {
    public ReleaseCommand {
        command = List.copyOf(command);
    }

    /** Starts it outside the control groups that it is going to kill, and does not wait for it. */
    public void start() throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(FileAccess.CURRENT.rootDirectory().toFile())
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeAll(Release.MARKS);
        JavaOptions.hide(builder.environment());
        try (OutputStream orders = Processes.CURRENT.startOutside(builder).getOutputStream()) {
            orders.write(input.getBytes(StandardCharsets.UTF_8));
        }
    }
}

package io.genericark.shell.command.common;

import java.time.Duration;
import picocli.CommandLine.Option;

/** Whether and how long a command waits for its result. */
public final class WaitOptions {
    @Option(names = "--no-wait", description = "return as soon as the cluster has accepted the command")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            defaultValue = "2m",
            description = "how long to wait for the result; default: ${DEFAULT-VALUE}")
    private Duration timeout = Duration.ofMinutes(2);

    /** Options that wait for at most this long, for a command that has a time limit of its own. */
    public static WaitOptions atMost(Duration timeout) {
        var options = new WaitOptions();
        options.timeout = timeout;
        return options;
    }

    public boolean waits() {
        return !noWait;
    }

    Duration timeout() {
        return timeout;
    }
}

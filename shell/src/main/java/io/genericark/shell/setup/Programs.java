package io.genericark.shell.setup;

import io.genericark.process.CommandRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;

/** Runs the programs that a check of this machine asks. Blocks, but not for ever. */
interface Programs {
    /** Runs the real programs of this machine, with their output in English. Not for tests. */
    Programs OF_MACHINE = command -> {
        var builder = new ProcessBuilder(command);
        builder.environment().put("LC_ALL", "C");
        try {
            return CommandRun.of(builder, Duration.ofSeconds(10));
        } catch (IOException e) {
            return new CommandRun(OptionalInt.of(127), "", String.valueOf(e.getMessage()));
        }
    };

    CommandRun run(List<String> command) throws InterruptedException;

    /** Why a run has failed. */
    static String reason(CommandRun run) {
        return run.timedOut() ? "no answer" : CommandRun.lastLines(run.out() + "\n" + run.err());
    }
}

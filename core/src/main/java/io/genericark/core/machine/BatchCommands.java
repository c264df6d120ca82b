package io.genericark.core.machine;

import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import java.util.ArrayList;
import java.util.function.Consumer;

/**
 * Applies a {@link Command.Batch}. Each command in it is checked and rejected on its own, as if it had come alone; only the scheduler
 * runs once for all.
 */
public final class BatchCommands {
    private BatchCommands() {}

    /**
     * Whether the command may be part of a batch: it is a node's report about one hierarchy. These change nothing before all their checks
     * have passed, and nothing outside of that hierarchy.
     */
    public static boolean includes(Command command) {
        return command instanceof Command.Report
                || command instanceof Command.GiveUp
                || command instanceof Command.Released
                || command instanceof Command.ReleaseOver
                || command instanceof Command.MovePrepared
                || command instanceof Command.MoveTimeOver
                || command instanceof Command.TryAgain
                || command instanceof Command.Stable;
    }

    static void apply(Command.Batch batch, Consumer<Command> dispatch) {
        if (batch.commands().isEmpty() || !batch.commands().stream().allMatch(BatchCommands::includes)) {
            throw RejectedException.because("a batch consists of reports about hierarchies");
        }
        var rejections = new ArrayList<RejectedException>();
        for (var command : batch.commands()) {
            try {
                dispatch.accept(command);
            } catch (RejectedException rejection) {
                rejections.add(rejection);
            }
        }
        if (rejections.size() == batch.commands().size()) {
            throw rejections.getFirst();
        }
    }
}

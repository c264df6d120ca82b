package io.genericark.core.node;

import io.genericark.core.command.Command;
import io.genericark.core.machine.BatchCommands;
import java.util.ArrayList;
import java.util.List;

/** Puts the reports of one step into few log entries, since each entry costs every node a write to its disk. */
public final class ReportBatches {

    /**
     * The most characters that the commands of a batch have as text. Even if JSON escapes every character, the entry stays below the limit
     * of the log.
     */
    private static final int LONGEST = 32_000;

    private ReportBatches() {}

    /** The effects of a step, with its reports last, in their order, in batches. A single report stays as it is. */
    public static List<Effect> of(List<Effect> effects) {
        var result = new ArrayList<Effect>();
        var reports = new ArrayList<Command>();
        for (var effect : effects) {
            if (effect instanceof Effect.Propose(Command command) && BatchCommands.includes(command)) {
                reports.add(command);
            } else {
                result.add(effect);
            }
        }
        if (reports.size() < 2) {
            return effects;
        }
        var batch = new ArrayList<Command>();
        var length = 0;
        for (var report : reports) {
            var more = report.toString().length();
            if (length + more > LONGEST && !batch.isEmpty()) {
                result.add(new Effect.Propose(new Command.Batch(batch)));
                batch.clear();
                length = 0;
            }
            batch.add(report);
            length += more;
        }
        result.add(new Effect.Propose(new Command.Batch(batch)));
        return result;
    }
}

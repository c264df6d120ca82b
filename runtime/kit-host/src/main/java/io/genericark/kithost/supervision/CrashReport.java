package io.genericark.kithost.supervision;

import io.genericark.kithost.child.ProcessEnd;
import io.genericark.kithost.child.ProcessEnd.OomKiller;
import io.genericark.process.ProcessActivity;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Says how a daemon has ended, and what it printed last. For one action at a time; blocks on the disk. */
final class CrashReport {
    private static final int LAST_LINES = 3;
    private static final int LONGEST_LINE = 200;

    private final DaemonOutput output;
    private OptionalLong oomKillsWhileAlive = OptionalLong.empty();

    CrashReport(DaemonOutput output) {
        this.output = output;
    }

    /** @param oomKills {@link ProcessActivity#oomKills} before the daemon was started, or found running */
    void wasAliveAfter(OptionalLong oomKills) {
        oomKillsWhileAlive = oomKills;
    }

    /** How the daemon has ended; empty if no keeper has seen that. */
    Optional<String> ofDaemon(Collection<Long> main) {
        return ProcessEnd.cause(output.keepers().ends(), main).map(this::describe);
    }

    /** How a process has ended that has exited; empty if no keeper has seen that. */
    Optional<String> ofProcess(long pid) {
        output.keepers().awaitEndOf(pid);
        return output.keepers().ends().reversed().stream()
                .filter(end -> end.pid() == pid)
                .findFirst()
                .map(this::describe);
    }

    private String describe(ProcessEnd end) {
        boolean hasKilled = ProcessActivity.oomKills().orElse(0) > oomKillsWhileAlive.orElse(Long.MAX_VALUE);
        return end.describe(hasKilled ? OomKiller.ACTIVE : OomKiller.IDLE);
    }

    /** Those since its start. */
    List<String> lastLines() {
        return output.linesAfter(output.keepers().startOfOutput(), LAST_LINES).stream()
                .map(line -> line.length() <= LONGEST_LINE ? line : line.substring(0, LONGEST_LINE) + "...")
                .toList();
    }
}

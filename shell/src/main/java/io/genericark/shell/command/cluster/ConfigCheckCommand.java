package io.genericark.shell.command.cluster;

import io.genericark.alert.AlertsFile;
import io.genericark.config.ArkConfig;
import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigProblem;
import io.genericark.config.ConfigRefusedException;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.process.Platform;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.NodeConfigFile;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "check",
        description = {
            "Checks a configuration file and its alert destinations as a starting node would.",
            "Also names the keys that differ from the running node. Changes nothing. Exit code 1 for errors, 3 for warnings."
        })
final class ConfigCheckCommand extends Subcommand implements Callable<Integer> {
    private record Row(String where, Severity severity, String what, String why, String next) {
        static Row of(ConfigProblem problem) {
            var found = problem.diagnostic();
            return new Row(problem.where(), found.severity(), found.what(), found.why(), found.next());
        }
    }

    /** @param changed the keys that differ from the running node; empty if no node runs with this name */
    private record Checked(String file, List<Row> problems, SortedSet<String> changed) {}

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "default: the file of the running node, else /etc/ark/ark.conf")
    private @Nullable Path given;

    @Override
    public Integer call() {
        var file = NodeConfigFile.of(ark(), given);
        if (Files.notExists(file)) {
            throw Exit.NOT_FOUND.failure("there is no {}. Next: ark config check FILE", file);
        }
        var problems = new ArrayList<ConfigProblem>();
        var changed = new TreeSet<String>();
        try {
            var loaded = ConfigFile.load(file);
            problems.addAll(loaded.warnings());
            changed.addAll(changed(loaded.config()));
            checkAlerts(loaded.config().alertsFile());
        } catch (ConfigRefusedException e) {
            problems.addAll(e.problems());
        }
        var checked =
                new Checked(file.toString(), problems.stream().map(Row::of).toList(), changed);
        var errors = checked.problems().stream()
                .filter(row -> row.severity() == Severity.ERROR)
                .count();
        print(
                () -> problems.stream()
                                .map(problem -> problem.text(page().language()) + "\n")
                                .collect(Collectors.joining())
                        + summary(checked, errors),
                () -> Json.document("ark.config-check/1", checked),
                () -> changed);
        return (errors > 0 ? Exit.FAILED : problems.isEmpty() ? Exit.OK : Exit.DEGRADED).code();
    }

    private static void checkAlerts(Path file) throws ConfigRefusedException {
        try {
            if (!Files.notExists(file)) {
                AlertsFile.read(file);
            }
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "cannot read {}: {}. Next: run the command as the user of the node", file, e.getMessage());
        }
    }

    private Set<String> changed(ArkConfig config) {
        ConfigKeys running;
        try {
            running = ConfigKeys.parse(ark().node().configuration().configuration());
        } catch (CommandFailure e) {
            if (e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            printErr("note: not compared with a running node, because none answers");
            return Set.of();
        }
        var differences = ConfigKeys.parse(config.text()).differences(running);
        if (differences.contains("ark.node.name")) {
            printErr("note: not compared with the running node, which has another name");
            return Set.of();
        }
        return differences;
    }

    private String summary(Checked checked, long errors) {
        var lines = new ArrayList<Message>();
        lines.add(
                checked.problems().isEmpty()
                        ? Message.of("{} is valid", checked.file())
                        : Message.of(
                                "{}: errors: {}, warnings: {}",
                                checked.file(),
                                errors,
                                checked.problems().size() - errors));
        if (!checked.changed().isEmpty()) {
            lines.add(Message.of(
                    "the running node has other values of {}. It reads the file when it starts: {}",
                    Names.of(checked.changed()),
                    Platform.CURRENT.restartCommand()));
        }
        var page = page();
        return lines.stream()
                .map(line -> page.painted(Tone.PLAIN, translate(line), 0))
                .collect(Collectors.joining());
    }
}

package io.genericark.shell.command.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.Message;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.page.PlannedCluster.Inspections;
import io.genericark.shell.dryrun.ProtectionChanges;
import io.genericark.shell.render.Folding;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.ui.Change;
import io.genericark.shell.ui.Commands;
import io.genericark.shell.ui.Commands.Plan;
import io.genericark.shell.ui.UnfinishedChange;
import io.genericark.shell.view.ClusterSnapshot;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans a change by running its commands on a copy of the cluster, and then runs the same commands on the cluster. Blocks. */
public record ChangeRunner(Ark ark, Commands.Asker asker) {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);
    private static final String FAILURE = "ark: ";

    /** Runs one command without reading a file that its words name, and returns its exit code. */
    public interface Ark {
        int execute(NodeAccess node, Console console, List<String> words);
    }

    private record Printed(String out, String err) {}

    public Plan plan(Change change) {
        return plan(snapshot(), change, Inspections.RUN);
    }

    /** Returns what the commands have printed. */
    public String apply(Change change, String planId) {
        var snapshot = snapshot();
        if (!plan(snapshot, change, Inspections.SKIPPED).id().equals(planId)) {
            throw Exit.REFUSED.failure(
                    "the plan is out of date, because the cluster has changed. Nothing was done. Next: try again");
        }
        var lines = new ChangeLines(snapshot).of(change);
        var printed = new ArrayList<String>();
        for (var line : lines) {
            try {
                printed.add(run(asker.node(), line).out());
            } catch (CommandFailure e) {
                throw printed.isEmpty() ? e : new UnfinishedChange(partly(e, lines, printed.size()));
            }
        }
        if (change instanceof Change.Drain(var node, var position) && position == Change.Position.ON) {
            printed.add(asker.language().text(new DrainedServices(asker.node(), snapshot, node).await()));
        }
        return printed.stream().flatMap(String::lines).distinct().collect(Collectors.joining("\n"));
    }

    private static CommandFailure partly(CommandFailure failure, List<Line> lines, int done) {
        var rest = lines.stream().skip(done).map(Line::shown).collect(Collectors.joining("; "));
        return new CommandFailure(
                failure.exit(),
                Message.of(
                        "{}\n{} of {} changes were made. Next: {}",
                        failure.message(),
                        done,
                        lines.size(),
                        Message.unstructured(rest)));
    }

    private ClusterSnapshot snapshot() {
        var snapshot = asker.node().within(ANSWER_WITHIN).bareSnapshot();
        Plans.requireQuorum(snapshot);
        return snapshot;
    }

    private Plan plan(ClusterSnapshot snapshot, Change change, Inspections inspections) {
        var lines = new ChangeLines(snapshot).of(change);
        var copy = new PlannedCluster(asker.node(), snapshot, asker.permission(), inspections);
        var warnings = new ArrayList<String>();
        for (var line : lines) {
            run(new NodeAccess(copy, Time.SYSTEM), line.withoutWaiting())
                    .err()
                    .lines()
                    .forEach(warnings::add);
        }
        Plans.lines(snapshot, ProtectionChanges.between(snapshot.state(), copy.state()))
                .forEach(line -> warnings.add(asker.language().text(line)));
        var planned = List.of(lines, copy.steps(), definitions(snapshot, change));
        return new Plan(
                UUID.nameUUIDFromBytes(planned.toString().getBytes(UTF_8)).toString(),
                lines.stream().map(Line::shown).toList(),
                Folding.of(snapshot.state())
                        .steps(new ShownSteps(change, snapshot.state(), copy.state()).of(copy.steps())),
                warnings.stream().distinct().toList());
    }

    private static List<String> definitions(ClusterSnapshot snapshot, Change change) {
        var resources = snapshot.state().resources();
        return change instanceof Change.OfResource of && snapshot.state().knows(of.tag())
                ? Hierarchies.of(snapshot.state(), of.tag()).members().stream()
                        .map(tag -> String.valueOf(resources.get(tag)))
                        .toList()
                : List.of();
    }

    private Printed run(NodeAccess node, Line line) {
        var out = new StringWriter();
        var err = new StringWriter();
        var console = Console.plain(new PrintWriter(out), new PrintWriter(err), Time.SYSTEM)
                .in(asker.language());
        var code = ark.execute(node, console, line.words());
        if (code != Exit.OK.code()) {
            var exit =
                    Stream.of(Exit.values()).filter(each -> each.code() == code).findFirst();
            throw new CommandFailure(exit.orElse(Exit.FAILED), withoutProgress(err.toString()));
        }
        return new Printed(out.toString(), err.toString());
    }

    private static String withoutProgress(String err) {
        var at = ("\n" + err).indexOf("\n" + FAILURE);
        return (at < 0 ? err : err.substring(at + FAILURE.length())).strip();
    }
}

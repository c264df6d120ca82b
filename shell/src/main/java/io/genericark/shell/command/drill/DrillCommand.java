package io.genericark.shell.command.drill;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.aws.calls.CallFile;
import io.genericark.core.Message;
import io.genericark.core.command.Command.CancelDrill;
import io.genericark.core.drill.Drills;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.AwsRecordText;
import io.genericark.shell.render.DrillText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.AwsRecord;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.DrillView;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "drill",
        description =
                "Proves a failover on a live service, and measures the outage. Without a command, lists the drills.",
        subcommands = DrillRunCommand.class)
public final class DrillCommand extends Subcommand implements Callable<Integer> {
    @Override
    public Integer call() {
        var snapshot = ark().node().bareSnapshot();
        var drills = snapshot.state().drills().all().stream().map(DrillView::of).toList();
        print(
                () -> banner(snapshot) + text(ark()).list(drills),
                () -> Json.document("ark.drills/1", snapshot, "drills", drills),
                () -> drills.stream().map(each -> Long.toString(each.id())).toList());
        return Exit.OK.code();
    }

    @Command(
            name = "report",
            description = "Prints the report of a drill: steps, outages, versions, and who asked for it.")
    int report(
            @Parameters(paramLabel = "ID", arity = "0..1", description = "default: the newest drill") @Nullable Long id,
            @Option(names = "--html", description = "as a page for the browser, to print or to send") boolean html,
            @Option(
                            names = "--aws",
                            description =
                                    "its calls to AWS, and the assumptions that they confirm; exit code 3 if one is contradicted or calls are missing")
                    boolean aws)
            throws InterruptedException {
        if (html && aws) {
            throw Exit.USAGE.failure("--aws and --html exclude each other");
        }
        var snapshot = ark().node().bareSnapshot();
        var drills = snapshot.state().drills();
        var drill = drills.find(id == null ? drills.lastId() : id)
                .orElseThrow(() -> Exit.NOT_FOUND.failure(
                        "there is no such drill among the last {}. Next: ark drill; for older ones: ark history",
                        Drills.MOST));
        var view = DrillView.of(drill);
        if (aws) {
            return reportAws(view).code();
        }
        var cluster = snapshot.state().cluster();
        print(
                ark(),
                snapshot,
                view,
                () -> html
                        ? text(ark()).html(cluster, view)
                        : banner(snapshot) + text(ark()).report(cluster, view));
        return Exit.OK.code();
    }

    private Exit reportAws(DrillView drill) throws InterruptedException {
        var found = EachNode.ask(drill.versions().keySet(), node -> {
            var recorded = ark().node()
                    .ofNode(new AdminRequest.DrillRecording(node, drill.id()), AdminReply.RecordedDrill.class);
            return new AwsRecord.OfNode(CallFile.Content.parse(recorded.awsCalls()), recorded.gaps());
        });
        found.missing().forEach((node, why) -> printErr("note: no measurements of {}: {}", node, why.message()));
        if (found.answers().isEmpty()) {
            throw Exit.NOT_FOUND.failure("no node has a record of drill {}. Next: ark drill run TAG", drill.id());
        }
        var record = AwsRecord.of(drill, found.answers().values());
        print(
                () -> new AwsRecordText(page()).text(record),
                () -> Json.document("ark.aws-record/1", record),
                () -> List.of(Long.toString(drill.id())));
        return record.confirmsWhatItSaw() ? Exit.OK : Exit.DEGRADED;
    }

    @Command(
            name = "cancel",
            description =
                    "Cancels a drill. A step that has begun comes to its end, and the service returns to its node."
                            + " A drill that is ending already waits no longer.")
    int cancel(
            @Parameters(
                            paramLabel = "ID",
                            arity = "0..1",
                            description = "default: the only drill that runs or is scheduled")
                    @Nullable
                    Long id) {
        var state = ark().node().bareSnapshot().state();
        return submitter().now(CancelDrill.of(state, id == null ? onlyOpen(state.drills()) : id));
    }

    private static long onlyOpen(Drills drills) {
        var open = drills.open().toList();
        if (open.size() != 1) {
            throw new CommandFailure(
                    open.isEmpty() ? Exit.NOT_FOUND : Exit.USAGE,
                    Message.of(
                            "{} drills run or are scheduled. Next: ark drill, then: ark drill cancel ID", open.size()));
        }
        return open.getFirst().id();
    }

    static DrillText text(Ark ark) {
        return new DrillText(ark.console().page(), ark.console().time().zone());
    }

    static void print(Ark ark, ClusterSnapshot snapshot, DrillView drill, Supplier<String> text) {
        ark.print(
                text,
                () -> Json.document("ark.drill/1", snapshot, "drill", drill),
                () -> List.of(Long.toString(drill.id())));
    }
}

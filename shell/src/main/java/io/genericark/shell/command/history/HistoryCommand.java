package io.genericark.shell.command.history;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.core.history.OperationKind;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.Completions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.TypedTime;
import io.genericark.shell.render.HistoryText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.HistoryView;
import io.genericark.shell.view.OperationRow;
import io.genericark.shell.view.OperationView;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "history",
        description = "Shows what happened: failovers, switchovers and changes, each with its steps.",
        subcommands = {EventsCommand.class, AuditCommand.class, ReportCommand.class})
public final class HistoryCommand extends Subcommand implements Callable<Integer> {
    static final int SHOWN = 20;

    static final int MOST = 1_000;

    @Parameters(
            paramLabel = "TAG|NODE|ID",
            arity = "0..1",
            completionCandidates = Subjects.class,
            description = "the same as --tag or --node; the ID of an operation shows its steps")
    private @Nullable String argument;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            completionCandidates = TagNames.class,
            description = "only operations of this resource and its service")
    private @Nullable Tag tag;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "only operations that this node took part in")
    private @Nullable NodeId node;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "only operations since then: 2h, 09:00, yesterday or 2027-01-31")
    private @Nullable TypedTime since;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "NUMBER",
            description = "how many at most; default: " + SHOWN)
    private @Nullable Integer most;

    @Override
    public Integer call() {
        var id = argument != null && argument.matches("[0-9]{1,18}(-[0-9]{1,9})?") ? OperationId.parse(argument) : null;
        if (id == null) {
            list();
        } else if (tag != null || node != null || since != null) {
            throw Exit.USAGE.failure(
                    "an ID names one operation, so --tag, --node and --since do not apply. Next: ark history {}", id);
        } else {
            show(id);
        }
        return Exit.OK.code();
    }

    private void show(OperationId asked) {
        var now = nowMillis();
        for (var operation : ark().node().operation(asked).operations()) {
            var shown = OperationView.of(operation, now);
            print(
                    () -> text().one(shown),
                    () -> Json.document("ark.operation/1", shown),
                    () -> List.of(shown.operation().id()));
        }
    }

    private void list() {
        int count = Objects.requireNonNullElse(most, SHOWN);
        if (count < 1 || count > MOST) {
            throw Exit.USAGE.failure("--count must be from 1 to {}, not {}", MOST, count);
        }
        var snapshot = snapshot();
        var subject = new Subject(tag, node)
                .with(argument == null || argument.isBlank() ? null : new Tag(argument), snapshot);
        tag = subject.tag() == null ? null : Lookup.top(snapshot, subject.tag());
        node = subject.node();
        var from = since == null ? 0 : since.sinceMillis(snapshot.nowMillis(), zone());
        var found = latest(from, count);
        if (found.operations().isEmpty()) {
            // what was deleted is found by its operations; a name that never was is a mistake
            if (tag != null) {
                Lookup.service(snapshot, tag);
            }
            if (node != null) {
                Lookup.node(snapshot, node);
            }
        }
        var cause = most != null ? List.<Operation>of() : cutOffLoss(found.operations());
        var history = new HistoryView(
                Stream.concat(cause.stream(), found.operations().stream())
                        .map(operation -> OperationRow.of(operation, snapshot.nowMillis()))
                        .toList(),
                found.gaps());
        print(
                () -> banner(snapshot) + text().list(history),
                () -> Json.document("ark.history/1", snapshot, "history", history),
                () -> history.operations().stream().map(OperationRow::id).toList());
        if ((since != null || !cause.isEmpty())
                && found.operations().size() == count
                && (count == MOST || latest(from, count + 1).operations().size() > count)) {
            printErr(onlyLatest(count));
        }
    }

    /** The loss of a node that has caused more failovers than the list has room for. */
    private List<Operation> cutOffLoss(List<Operation> shown) {
        var failover = shown.stream()
                .filter(operation -> operation.kind() == OperationKind.FAILOVER)
                .findFirst();
        var lost = failover.map(operation -> operation.route().from());
        if (shown.size() < SHOWN || tag != null || lost.isEmpty()) {
            return List.of();
        }
        var meanwhile = new AdminRequest.Operations(
                "", lost.get().value(), failover.get().atMillis(), MOST);
        return ark().node().history(meanwhile).operations().stream()
                .takeWhile(operation -> !operation.id().equals(failover.get().id()))
                .filter(operation -> operation.kind() == OperationKind.NODE_LOST && !shown.contains(operation))
                .toList();
    }

    private AdminReply.History latest(long fromMillis, int atMost) {
        return ark().node()
                .history(new AdminRequest.Operations(
                        Objects.toString(tag, ""), Objects.toString(node, ""), Math.max(0, fromMillis), atMost));
    }

    static Message onlyLatest(int count) {
        return Message.of("note: these are only the latest {}; --count shows up to {}", count, MOST);
    }

    private HistoryText text() {
        return new HistoryText(page(), zone());
    }

    /** The latest operations, the resources and the nodes. */
    static final class Subjects extends Completions {
        @Override
        protected Stream<String> names(Ark ark) {
            var latest = new AdminRequest.Operations("", "", 0, HistoryCommand.SHOWN);
            var state = ark.node().bareSnapshot().state();
            return Stream.of(
                            ark.node().history(latest).operations().stream()
                                    .map(Operation::id)
                                    .toList(),
                            state.resources().keySet(),
                            state.nodes().keySet())
                    .flatMap(names -> names.stream().map(Object::toString));
        }
    }
}

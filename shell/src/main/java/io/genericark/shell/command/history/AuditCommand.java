package io.genericark.shell.command.history;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.audit.AuditEntry;
import io.genericark.audit.Requester;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.logging.LogLine;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagAndNodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.TypedTime;
import io.genericark.shell.render.AuditText;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.AuditRow;
import io.genericark.shell.view.AuditView;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "audit",
        description = {
            "Lists who asked for which change, when, at which node, and with what result; refused requests, too.",
            "Exit code 3 if a node did not answer."
        })
final class AuditCommand extends Subcommand implements Callable<Integer> {
    private static final int SHOWN = 50;
    private static final int MOST = 1_000;

    @Parameters(
            paramLabel = "TAG|NODE",
            arity = "0..1",
            completionCandidates = TagAndNodeNames.class,
            description = "the same as --tag or --node")
    private @Nullable Tag argument;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "only requests since then: 2h, 09:00, yesterday or 2027-01-31")
    private @Nullable TypedTime since;

    @Option(names = "--by", paramLabel = "USER", description = "only requests of this user")
    private @Nullable String by;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            completionCandidates = TagNames.class,
            description = "only requests that name this resource")
    private @Nullable Tag tag;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "only requests to this node")
    private @Nullable NodeId node;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "NUMBER",
            description = "how many at most; default: " + SHOWN)
    private int count = SHOWN;

    @Override
    public Integer call() throws InterruptedException {
        refuseArgumentsOfParent();
        if (count < 1 || count > MOST) {
            throw Exit.USAGE.failure("--count must be from 1 to {}, not {}", MOST, count);
        }
        var snapshot = snapshot();
        var subject = new Subject(tag, node).with(argument, snapshot);
        tag = subject.tag();
        node = subject.node();
        var from = since == null ? 0 : since.sinceMillis(snapshot.nowMillis(), zone());
        var nodes = new TreeSet<>(snapshot.state().nodes().keySet());
        nodes.add(snapshot.report().node());
        if (node != null) {
            nodes.retainAll(List.of(Lookup.node(snapshot, node).id()));
        }
        var found = EachNode.ask(
                nodes,
                each -> ark().node()
                        .ofNode(new AdminRequest.Audit(each, from, MOST), AdminReply.Audited.class)
                        .entries());
        List<AuditEntry> entries =
                found.answers().values().stream().flatMap(List::stream).toList();
        var operations = ark().node()
                .history(new AdminRequest.Operations("", "", from, MOST))
                .operations();
        var rows = AuditRow.merged(entries, operations).stream()
                .filter(row -> row.atMillis() >= from && isWanted(row)) // an open operation may be older
                .toList();
        if (rows.isEmpty() && argument != null && argument.equals(tag)) {
            Lookup.service(snapshot, argument); // a deleted resource is found by its requests
        }
        var audit = new AuditView(
                rows.subList(Math.max(0, rows.size() - count), rows.size()),
                found.missing().entrySet().stream()
                        .map(each -> new AuditView.Missing(
                                each.getKey().value(),
                                String.valueOf(each.getValue().getMessage())))
                        .toList());
        print(
                () -> new AuditText(page(), zone()).list(audit),
                () -> Json.document("ark.audit/1", snapshot, "audit", audit),
                List::of);
        if (since != null && rows.size() > count) {
            printErr(HistoryCommand.onlyLatest(count));
        }
        audit.missing()
                .forEach(each -> printErr(
                        "note: requests that {} refused are missing: {}",
                        each.node(),
                        Message.unstructured(each.why())));
        return (audit.missing().isEmpty() ? Exit.OK : Exit.DEGRADED).code();
    }

    private boolean isWanted(AuditRow row) {
        return (by == null || Requester.names(row.by(), by))
                && (node == null || node.value().equals(row.node()))
                && (tag == null || LogLine.mentions(row.request(), tag.value()));
    }
}

package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import io.genericark.rehearsal.RehearsedResource;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeRehearsals;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.RehearsalText;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.RehearsalView;
import io.genericark.shell.view.RehearsalView.Result;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "rehearse",
        description = {
            "Checks for each service and node whether a takeover would work, and what got worse. Changes nothing.",
            "Every node also does this each night (ark.rehearsal.at); what got worse is an alert.",
            "Exit code 1 if a takeover would fail, 3 if something got worse or is not known."
        })
public final class RehearseCommand extends Subcommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "TAG",
            arity = "0..1",
            completionCandidates = TagNames.class,
            description = "only the hierarchy of this resource")
    private @Nullable Tag tag;

    @Option(names = "--last", description = "show the last results instead of rehearsing now")
    private boolean last;

    @Option(names = "--accept", description = "the problems in the last results are intended; end their alerts")
    private boolean accept;

    @Option(names = "--timeout", paramLabel = "TIME", description = "how long to wait for the nodes; default: 10m")
    private Duration timeout = Duration.ofMinutes(10);

    @Override
    public Integer call() throws InterruptedException {
        var snapshot = snapshot();
        var hierarchies = tag == null
                ? List.copyOf(Hierarchies.all(snapshot.state()))
                : List.of(Hierarchies.of(
                        snapshot.state(), Lookup.resource(snapshot, tag).tag()));
        var tags = new TreeSet<Tag>();
        hierarchies.forEach(hierarchy -> tags.addAll(hierarchy.members()));
        var nodes = hierarchies.stream()
                .flatMap(hierarchy -> RehearsalView.nodes(snapshot.state(), hierarchy).stream())
                .collect(Collectors.toSet());
        var rehearsals = new NodeRehearsals(ark(), timeout);
        var found = EachNode.ask(nodes, node -> last || accept ? stored(node, tags) : rehearsals.run(node, tags));
        var missing = new TreeMap<NodeId, Message>();
        found.missing().forEach((node, failure) -> {
            if (failure.exit() == Exit.NOT_PERMITTED) {
                throw failure;
            }
            missing.put(node, failure.message());
        });
        var view = RehearsalView.of(snapshot.state(), hierarchies, found.answers(), missing);
        print(
                () -> banner(snapshot) + RehearsalText.of(view, snapshot.nowMillis(), page()),
                () -> Json.document("ark.rehearsal/1", snapshot, "takeovers", view.takeovers()),
                () -> view.takeovers().stream()
                        .filter(each -> each.result() != Result.READY)
                        .map(each -> each.service() + " " + each.node())
                        .toList());
        return exit(view).code();
    }

    private List<RehearsedResource> stored(NodeId node, SortedSet<Tag> tags) {
        AdminRequest.ToNode request =
                accept ? new AdminRequest.AcceptRehearsal(node, tags) : new AdminRequest.Rehearsals(node);
        return ark().node().order(request, AdminReply.Rehearsed.class).resources();
    }

    private static Exit exit(RehearsalView view) {
        var results =
                view.takeovers().stream().map(RehearsalView.Takeover::result).toList();
        if (results.contains(Result.WOULD_FAIL)) {
            return Exit.FAILED;
        }
        return results.stream().allMatch(Result.READY::equals) ? Exit.OK : Exit.DEGRADED;
    }
}

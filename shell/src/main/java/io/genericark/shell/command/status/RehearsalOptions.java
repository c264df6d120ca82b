package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import io.genericark.rehearsal.RehearsedResource;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeRehearsals;
import io.genericark.shell.render.RehearsalText;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ProtectionRow;
import io.genericark.shell.view.RehearsalView;
import io.genericark.shell.view.RehearsalView.Result;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code ark doctor --deep}: every node rehearses its takeovers. */
final class RehearsalOptions {
    @Option(
            names = "--deep",
            description = "rehearse the takeover of whole services on every node, and show what got worse;"
                    + " nodes also do this each night (ark.rehearsal.at)")
    private boolean deep;

    @Option(names = "--last", description = "with --deep: show the last results instead of rehearsing now")
    private boolean last;

    @Option(
            names = "--accept",
            description = "with --deep: the problems in the last results are intended; end their alerts")
    private boolean accept;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            description = "with --deep: how long to wait for the nodes; default: 10m")
    private Duration timeout = Duration.ofMinutes(10);

    boolean isAsked() {
        return deep;
    }

    /** @param tag a resource of the service; null for all services */
    Exit run(Ark ark, @Nullable Tag tag) throws InterruptedException {
        var snapshot = ark.node().snapshot();
        var hierarchies =
                tag == null ? List.copyOf(Hierarchies.all(snapshot.state())) : List.of(Lookup.service(snapshot, tag));
        var tags = new TreeSet<Tag>();
        hierarchies.forEach(hierarchy -> tags.addAll(hierarchy.members()));
        var nodes = hierarchies.stream()
                .flatMap(hierarchy -> RehearsalView.nodes(snapshot.state(), hierarchy).stream())
                .collect(Collectors.toSet());
        var rehearsals = new NodeRehearsals(ark, timeout);
        var found = EachNode.ask(nodes, node -> last || accept ? stored(ark, node, tags) : rehearsals.run(node, tags));
        var missing = new TreeMap<NodeId, Message>();
        found.permitted().missing().forEach((node, failure) -> missing.put(node, failure.message()));
        var view = RehearsalView.of(snapshot.state(), hierarchies, found.answers(), missing);
        ark.print(
                () -> ark.banner(snapshot) + RehearsalText.of(view, snapshot.nowMillis(), ark.page()),
                () -> Json.document("ark.rehearsal/1", snapshot, "takeovers", view.takeovers()),
                () -> view.takeovers().stream()
                        .filter(each -> each.result() != Result.READY)
                        .map(each -> each.service() + " " + each.node())
                        .toList());
        explainVerdicts(ark, view);
        return exit(view);
    }

    /** Says why a service is protected although a standby is unavailable. The snapshot is new: a preflight may have changed it. */
    private static void explainVerdicts(Ark ark, RehearsalView view) {
        for (var row : ProtectionRow.all(ark.node().bareSnapshot())) {
            var takeovers = view.takeovers().stream()
                    .filter(each -> row.verdict() == ProtectionRow.Verdict.PROTECTED
                            && each.service().equals(row.hierarchy()))
                    .toList();
            if (takeovers.stream().anyMatch(each -> each.result() == Result.UNAVAILABLE)) {
                ark.printErr(
                        "note: {} is protected all the same, because {} would take over", row.service(), row.standby());
            }
        }
    }

    private List<RehearsedResource> stored(Ark ark, NodeId node, SortedSet<Tag> tags) {
        AdminRequest.ToNode request =
                accept ? new AdminRequest.AcceptRehearsal(node, tags) : new AdminRequest.Rehearsals(node);
        return ark.node().order(request, AdminReply.Rehearsed.class).resources();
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

package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.diff.FileListing;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.RemoteChecks;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.DiffText;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.DiffView;
import io.genericark.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "diff",
        description = {
            "Shows the files of a service that differ between its nodes, and when each was changed.",
            "Compares what the policy compare lists and what the kits name. Exit code 3 if a file of the policy differs or could not be compared."
        })
public final class DiffCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

    @Option(
            names = "--copy",
            description =
                    "copy the files that differ from the owner, with owner and mode, and keep what is replaced; asks first")
    private boolean copy;

    @Option(
            names = "--plan",
            description = "with --copy: only show what would happen; exit code 10 if anything would change")
    private boolean plan;

    @Option(names = "--yes", description = "with --copy: do not ask")
    private boolean yes;

    @Override
    public Integer call() throws InterruptedException {
        if (!copy) {
            allowOnly("ark diff without --copy", "TAG");
            return show();
        }
        var snapshot = snapshot();
        Plans.requireQuorum(snapshot);
        var copies = new FileCopies(ark());
        for (var resource : members(snapshot)) {
            copies.add(snapshot.state(), resource, scan(resource).answers());
        }
        if (plan) {
            print(
                    () -> copies.isEmpty() ? translate("nothing to copy") + "\n" : copies.text(),
                    copies::json,
                    copies::paths);
            return (copies.isEmpty() ? Exit.OK : Exit.HAS_CHANGES).code();
        }
        if (!copies.isEmpty()) {
            ark().console().printErr(copies.text().stripTrailing());
            if (!yes && !ark().console().confirms("Continue?")) {
                throw Exit.FAILED.failure("nothing was done");
            }
        }
        var isComplete = copies.carryOut();
        var code = show();
        return isComplete ? code : Exit.FAILED.code();
    }

    private List<Resource> members(ClusterSnapshot snapshot) {
        return Lookup.service(snapshot, tag).members().stream()
                .map(member -> Lookup.resource(snapshot, member))
                .toList();
    }

    private int show() throws InterruptedException {
        var snapshot = snapshot();
        var views = new ArrayList<DiffView>();
        for (var resource : members(snapshot)) {
            var found = scan(resource);
            var missing = new TreeMap<NodeId, Message>();
            found.missing().forEach((node, failure) -> missing.put(node, failure.message()));
            views.add(DiffView.of(snapshot.state(), resource, found.answers(), missing));
        }
        var view = DiffView.joined(views);
        print(
                () -> banner(snapshot) + DiffText.of(tag, view, nowMillis(), page()),
                () -> Json.document("ark.diff/1", snapshot, "diff", view),
                () -> view.differences().stream()
                        .map(each -> Printable.of(each.path()))
                        .distinct()
                        .toList());
        return view.meetsPolicy() ? Exit.OK.code() : Exit.DEGRADED.code();
    }

    private EachNode<FileListing> scan(Resource resource) throws InterruptedException {
        return EachNode.ask(resource.priorities().keySet(), node -> scan(node, resource.tag()))
                .permitted();
    }

    private FileListing scan(NodeId node, Tag member) {
        try {
            return RemoteChecks.await(
                            ark(),
                            new AdminRequest.ScanFiles(node, RemoteChecks.newId(), member),
                            AdminReply.ListedFiles.class)
                    .listing();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.INTERRUPTED.failure("interrupted");
        }
    }
}

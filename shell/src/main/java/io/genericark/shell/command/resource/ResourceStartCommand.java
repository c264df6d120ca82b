package io.genericark.shell.command.resource;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.advice.Remedies;
import io.genericark.core.command.Command.Restore;
import io.genericark.core.health.StorageProblems;
import io.genericark.core.health.TrackingProblems;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.PlanOptions;
import io.genericark.shell.command.common.Plans;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts a resource and what it needs, on the best node or on NODE.")
final class ResourceStartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "1..*", completionCandidates = TagNames.class)
    private List<Tag> tags = List.of();

    @Option(names = "--service", description = "start the whole service, also what needs TAG")
    private boolean service;

    @Mixin
    private PlanOptions planning = new PlanOptions();

    @Option(names = "--on", paramLabel = "NODE", completionCandidates = NodeNames.class, description = "target node")
    private @Nullable NodeId on;

    @Option(
            names = "--force",
            description =
                    "start it even if it lacks a dependency or already runs on another node; with --on, also if its kits are missing or differ there")
    private boolean force;

    @Mixin
    private WaitOptions wait = new WaitOptions();

    @Override
    public Integer call() throws InterruptedException {
        var before = ark().node().bareSnapshot();
        refuseNode(before.state());
        var started = service
                ? Lookup.services(before, tags).stream()
                        .flatMap(each -> each.roots().stream())
                        .toList()
                : tags.stream().distinct().toList();
        if (!force) {
            started.forEach(tag -> requireDependencies(before.state(), tag));
        }
        var kitOverride = force ? KitOverride.KITS : KitOverride.NOTHING;
        var commands = started.stream()
                .<io.genericark.core.command.Command>map(tag -> new Restore(tag, on, kitOverride))
                .toList();
        if (planning.isPlan()) {
            return plans().printSteps(before, commands, Plans.steps(before, commands));
        }
        var code = submitter()
                .services(
                        commands,
                        wait,
                        now -> Progress.all(started.stream()
                                .map(tag -> Progress.toService(now, tag, on))
                                .toList()));
        var after = snapshot().state();
        started.forEach(tag -> printNotes(after, tag));
        return code;
    }

    /** {@code ark switchover} takes its node after the tag, so people type it there. */
    private void refuseNode(ClusterState state) {
        var last = tags.getLast();
        if (tags.size() > 1
                && !state.knows(last)
                && state.nodes().keySet().stream().anyMatch(node -> node.value().equals(last.value()))) {
            throw Exit.USAGE.failure(
                    "{} is a node. Next: ark resource start {} --on {}",
                    last,
                    Message.words(tags.subList(0, tags.size() - 1)),
                    last);
        }
    }

    private void printNotes(ClusterState state, Tag tag) {
        Hierarchies.withDescendants(state, tag).stream()
                .flatMap(member -> TrackingProblems.notes(state, member))
                .forEach(note -> printErr("warning: {}", note.message()));
        if (state.placementOf(tag).restoredWith().containsKey(tag)) {
            printErr(
                    "note: {} was in service already, and keeps its old parameters. Next: ark resource set {} --now",
                    tag,
                    tag);
        }
    }

    /** The cluster accepts such a start, so that a backup or a definition of an earlier version still applies. */
    private void requireDependencies(ClusterState state, Tag tag) {
        var started = state.resources().values().stream()
                .filter(resource -> !resource.wanted())
                .map(Resource::tag)
                .filter(Hierarchies.withDescendants(state, tag)::contains)
                .toList();
        StorageProblems.firstMissing(state, started).ifPresent(missing -> {
            throw Exit.REFUSED.failure(
                    "{}. Next: {}",
                    Message.of("{}: {}", missing.what(), missing.why()),
                    Remedies.depend(missing.parent(), missing.child()).text());
        });
    }
}

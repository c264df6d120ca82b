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
import io.genericark.shell.command.common.Placeholders;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.Progress;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts a resource and what it needs, on the best node or on NODE.")
final class ResourceStartCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", completionCandidates = TagNames.class)
    private Tag tag = Placeholders.TAG;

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
        if (!force) {
            requireDependencies(snapshot().state());
        }
        var kitOverride = force ? KitOverride.KITS : KitOverride.NOTHING;
        var code = submitter()
                .service(new Restore(tag, on, kitOverride), wait, snapshot -> Progress.toService(snapshot, tag, on));
        var state = snapshot().state();
        Hierarchies.withDescendants(state, tag).stream()
                .flatMap(member -> TrackingProblems.notes(state, member))
                .forEach(note -> printErr("warning: {}", note.message()));
        if (state.placementOf(tag).restoredWith().containsKey(tag)) {
            printErr(
                    "note: {} was in service already, and keeps its old parameters. Next: ark resource set {} --now",
                    tag,
                    tag);
        }
        return code;
    }

    /** The cluster accepts such a start, so that a backup or a definition of an earlier version still applies. */
    private void requireDependencies(ClusterState state) {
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

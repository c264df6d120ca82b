package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Found;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.TreeText;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ResourceRow;
import io.genericark.shell.view.StatusView;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "tree", description = "Shows dependencies as trees: all hierarchies, or only that of TAG.")
final class ResourceTreeCommand implements Callable<Integer> {
    private final Ark ark;

    @Parameters(paramLabel = "TAG", arity = "0..1", completionCandidates = TagNames.class)
    private @Nullable Tag tag;

    ResourceTreeCommand(Ark ark) {
        this.ark = ark;
    }

    @Override
    public Integer call() {
        var look = ark.node().look();
        var rows = rows(look);
        ark.print(
                () -> ark.banner(look) + TreeText.of(rows, ark.console().page()),
                () -> Json.document("ark.resources/1", look, "resources", rows),
                () -> rows.stream().map(ResourceRow::tag).toList());
        return 0;
    }

    private List<ResourceRow> rows(ClusterSnapshot look) {
        var all = StatusView.of(look).resources();
        if (tag == null) {
            return all;
        }
        Found.resource(look, tag);
        var members = Hierarchies.of(look.state(), tag).members();
        return all.stream().filter(r -> members.contains(new Tag(r.tag()))).toList();
    }
}

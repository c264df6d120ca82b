package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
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
final class ResourceTreeCommand extends Subcommand implements Callable<Integer> {
    @Parameters(paramLabel = "TAG", arity = "0..1", completionCandidates = TagNames.class)
    private @Nullable Tag tag;

    @Override
    public Integer call() {
        var snapshot = snapshot();
        var rows = rows(snapshot);
        print(
                () -> banner(snapshot) + TreeText.of(rows, page()),
                () -> Json.document("ark.resources/1", snapshot, "resources", rows),
                () -> rows.stream().map(ResourceRow::tag).toList());
        return 0;
    }

    private List<ResourceRow> rows(ClusterSnapshot snapshot) {
        var all = StatusView.withoutProtection(snapshot).resources();
        if (tag == null) {
            return all;
        }
        var members = Lookup.service(snapshot, tag).members();
        return all.stream().filter(r -> members.contains(new Tag(r.tag()))).toList();
    }
}

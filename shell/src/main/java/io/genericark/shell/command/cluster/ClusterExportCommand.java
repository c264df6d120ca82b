package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.session.CommandFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "export",
        description = {
            "Prints the definition of the cluster as commands: resources, policies, dependencies, modes, pushed kits.",
            "ark cluster apply FILE brings a cluster to it; ark -f FILE runs it on an empty cluster."
        })
public final class ClusterExportCommand extends Subcommand implements Callable<Integer> {
    static final String HEADING = "# The definition of a cluster. To bring a cluster to it: ark cluster apply FILE\n";

    /** @param secrets the names of secrets that parameters refer to */
    private record Exported(List<String> commands, Set<String> secrets) {}

    @Mixin
    private StaleOption stale = new StaleOption();

    @Override
    public Integer call() {
        var snapshot = snapshot();
        var definition = Definition.of(snapshot.state());
        var exit = stale.check(ark(), snapshot);
        var commands = DefinitionText.commands(definition, kits(definition));
        print(
                () -> text(definition, commands),
                () -> Json.document(
                        "ark.cluster-export/1",
                        snapshot,
                        "definition",
                        new Exported(
                                commands,
                                DefinitionSecrets.of(definition).named().keySet())),
                () -> definition.resources().keySet().stream()
                        .map(Object::toString)
                        .toList());
        return exit.code();
    }

    /** The kits that this node can describe now. Resources of the others are exported with all their timeouts, which is as true. */
    private Map<String, Kit> kits(Definition definition) {
        var names = definition.resources().values().stream()
                .map(Resource::kit)
                .distinct()
                .toList();
        var kits = new HashMap<String, Kit>();
        try {
            for (var name : names) {
                if (!kits.containsKey(name)) {
                    ark().node().kitsFor(name).kits().forEach(kit -> kits.put(kit.name(), kit));
                }
            }
        } catch (CommandFailure e) {
            printErr("note: the export includes default timeouts, because the kits are not available: {}", e.message());
        }
        return kits;
    }

    /** The definition as a file that has the same meaning whatever defaults its kits have. */
    public static String text(Definition definition) {
        return text(definition, DefinitionText.commands(definition, Map.of()));
    }

    private static String text(Definition definition, List<String> commands) {
        var lines = new ArrayList<String>();
        DefinitionSecrets.of(definition).sentences().forEach(note -> lines.add("# " + note.replaceAll("\\R", " ")));
        lines.addAll(commands);
        return HEADING + String.join("\n", lines) + (lines.isEmpty() ? "" : "\n");
    }
}

package io.genericark.shell.command.kit;

import io.genericark.admin.AdminReply.Plugin;
import io.genericark.admin.AdminRequest.ChangePlugin;
import io.genericark.admin.AdminRequest.PluginChange;
import io.genericark.admin.AdminRequest.PluginOptions;
import io.genericark.core.NodeId;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.OptionalYes;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.Completions;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.render.PluginText;
import io.genericark.shell.session.Exit;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "plugin",
        description = {
            "Lists, installs and upgrades kit jars while services run.",
            "A change is made on this node; with --all-nodes, on all nodes or on none."
        })
public final class PluginCommand extends Subcommand {
    private record Changed(String text) {}

    /** Where a change is made, and what it may overlook. */
    static final class Scope {
        @Option(
                names = "--all-nodes",
                description = "try it on every node, and then change all or none; nodes that join later follow")
        private boolean allNodes;

        @Option(
                names = "--skip",
                split = ",",
                paramLabel = "NODE",
                completionCandidates = NodeNames.class,
                description = "with --all-nodes: a node that does not run now; it follows when it starts")
        private List<NodeId> skipped = List.of();

        @Option(
                names = "--force",
                description =
                        "accept a jar with errors in its code, or one that does not fit the parameters of resources that are out of service")
        private boolean force;

        private PluginOptions options() {
            if (!skipped.isEmpty() && !allNodes) {
                throw Exit.USAGE.failure("--skip needs --all-nodes");
            }
            return optionsOfRollback();
        }

        /** The options of a rollback. Whether it applies to all nodes is decided by the change that it undoes. */
        private PluginOptions optionsOfRollback() {
            return new PluginOptions(allNodes, new TreeSet<>(skipped), force);
        }
    }

    /** The ids of plugins. */
    static final class Ids extends Completions {
        @Override
        protected Stream<String> names(Ark ark) {
            return ark.node().plugins().plugins().stream().map(Plugin::id).distinct();
        }
    }

    @Command(
            name = "list",
            description = "Lists the installed jars and zips, those that came with the program, and their kits.")
    int list() {
        var plugins = ark().node().plugins();
        print(
                () -> PluginText.list(plugins, page()),
                () -> Json.document("ark.plugins/1", plugins),
                () -> plugins.plugins().stream().map(Plugin::id).distinct().toList());
        return Exit.OK.code();
    }

    @Command(name = "install", description = "Tests a jar or zip and installs it, also for later versions of ark.")
    int install(@Parameters(paramLabel = "FILE") Path file, @Mixin Scope scope) {
        return change(PluginChange.INSTALL, file.toAbsolutePath().normalize().toString(), scope.options());
    }

    @Command(
            name = "upgrade",
            description =
                    "Tests a jar or zip against the resources that use it, and replaces the plugin of the same id.")
    int upgrade(@Parameters(paramLabel = "FILE") Path file, @Mixin Scope scope) {
        return change(PluginChange.UPGRADE, file.toAbsolutePath().normalize().toString(), scope.options());
    }

    @Command(
            name = "rollback",
            description =
                    "Returns to the version before the last change; on all nodes, if that change was on all nodes.")
    int rollback(
            @Parameters(paramLabel = "PLUGIN", completionCandidates = Ids.class) String plugin, @Mixin Scope scope) {
        return change(PluginChange.ROLLBACK, plugin, scope.optionsOfRollback());
    }

    @Command(name = "enable", description = "Loads a plugin that was disabled.")
    int enable(@Parameters(paramLabel = "PLUGIN", completionCandidates = Ids.class) String plugin) {
        return change(PluginChange.ENABLE, plugin, PluginOptions.NONE);
    }

    @Command(name = "disable", description = "Unloads a plugin but keeps its file. No resource may use its kits.")
    int disable(@Parameters(paramLabel = "PLUGIN", completionCandidates = Ids.class) String plugin) {
        return change(PluginChange.DISABLE, plugin, PluginOptions.NONE);
    }

    @Command(name = "uninstall", description = "Removes a plugin. No resource may use its kits.")
    int uninstall(
            @Parameters(paramLabel = "PLUGIN", completionCandidates = Ids.class) String plugin,
            @Mixin Scope scope,
            @Mixin OptionalYes yes) {
        return change(PluginChange.UNINSTALL, plugin, scope.options());
    }

    private int change(PluginChange change, String subject, PluginOptions options) {
        var done = ark().node().changePlugin(new ChangePlugin(change, subject), options);
        print(
                () -> page().ownLines(done.text()),
                () -> Json.document("ark.plugin-change/1", new Changed(done.text())),
                () -> List.of(subject));
        return Exit.OK.code();
    }
}

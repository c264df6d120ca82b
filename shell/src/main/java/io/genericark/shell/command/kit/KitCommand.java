package io.genericark.shell.command.kit;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminRequest.PushKit;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command.UnpushKit;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.OptionalYes;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.WaitOptions;
import io.genericark.shell.command.completion.KitNames;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.render.KitText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.KitRow;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "kit",
        description = "Lists kits, copies them to other nodes, and helps to write new ones.",
        subcommands = {
            KitNewCommand.class,
            KitLintCommand.class,
            KitRunCommand.class,
            KitTestCommand.class,
            KitDocsCommand.class,
            KitIamCommand.class
        })
public final class KitCommand extends Subcommand {
    private record One(Kit kit, KitRow nodes) {}

    @Command(name = "list", description = "Lists the kits, and the kit files that cannot be used.")
    int list(
            @Option(names = "--nodes", description = "show the version and hash on each node, and mark differences")
                    boolean nodes) {
        return nodes ? listNodes() : listHere();
    }

    private int listHere() {
        KitList kits = ark().node().kits();
        print(() -> KitText.list(kits, page()), () -> Json.document("ark.kits/1", kits), kits::names);
        return Exit.OK.code();
    }

    private int listNodes() {
        var snapshot = snapshot();
        var rows = KitRow.all(snapshot);
        print(
                () -> banner(snapshot) + KitText.nodes(rows, snapshot.kitProblems(), page()),
                () -> Json.document("ark.kits-on-nodes/1", snapshot, "kits", rows),
                () -> rows.stream().map(KitRow::kit).toList());
        return Exit.OK.code();
    }

    @Command(name = "show", description = "Shows a kit: parameters, timeouts, abilities, and the version on each node.")
    int show(@Parameters(paramLabel = "KIT", completionCandidates = KitNames.class) String name) {
        var kit = KitCheck.find(ark().node().kitsFor(name), name);
        var snapshot = snapshot();
        var row = KitRow.of(snapshot, KitCompatibility.baseName(name));
        print(
                () -> KitText.one(kit, page()) + translate(KitCheck.list(kit)) + "\n\n"
                        + KitText.nodes(List.of(row), List.of(), page()),
                () -> Json.document("ark.kit/1", new One(kit, row)),
                () -> List.of(kit.name()));
        return Exit.OK.code();
    }

    @Command(
            name = "push",
            description = "Copies a script kit, as it is now on this node's disk, to all nodes. Each writes it once.")
    int push(
            @Parameters(paramLabel = "KIT", completionCandidates = KitNames.class) String name,
            @Option(
                            names = "--with",
                            paramLabel = "PATH",
                            description = "another file or directory to copy, in addition to what the kit imports;"
                                    + " relative to scripts/; may be repeated")
                    @Nullable
                    List<String> helpers,
            @Option(
                            names = "--to",
                            paramLabel = "NODE,...",
                            split = ",",
                            completionCandidates = NodeNames.class,
                            description = "only these nodes; default: all, including those that join later")
                    @Nullable
                    List<NodeId> to,
            @Option(names = "--yes", description = "replace changes on other nodes without asking") boolean yes,
            @Option(names = "--force", description = "push although lint finds a name that ctx does not have")
                    boolean force,
            @Mixin WaitOptions wait)
            throws InterruptedException {
        refuseArchive(KitCompatibility.baseName(name));
        ark().node().kitsToUse(KitCompatibility.baseName(name)).kits().stream()
                .filter(kit -> kit.name().equals(KitCompatibility.baseName(name)))
                .forEach(kit -> new PushLint(ark(), force).check(kit.name(), Path.of(kit.source())));
        return submitter()
                .push(
                        new PushKit(
                                KitCompatibility.baseName(name),
                                orNone(helpers),
                                new TreeSet<>(orNone(to)),
                                CommandSubmitter.SUBMIT_MILLIS),
                        wait);
    }

    private void refuseArchive(String name) {
        ark().node().kits().kits().stream()
                .filter(kit -> KitCompatibility.baseName(kit.name()).equals(name))
                .filter(kit -> LocalKits.isArchive(Path.of(kit.source())))
                .findFirst()
                .ifPresent(kit -> {
                    throw Exit.REFUSED.failure(
                            "{} is a kit of {}, and only script kits can be pushed. Next: ark plugin install FILE --all-nodes",
                            name,
                            kit.source());
                });
    }

    /** An option's values, or an empty list for null, which is how picocli leaves an option that was not given. */
    private static <T> List<T> orNone(@Nullable List<T> given) {
        return given == null ? new ArrayList<>() : given;
    }

    @Command(name = "unpush", description = "Stops distributing a pushed kit. Existing copies are kept.")
    int unpush(@Parameters(paramLabel = "KIT") String name, @Mixin OptionalYes yes) {
        return submitter().now(new UnpushKit(KitCompatibility.baseName(name)));
    }
}

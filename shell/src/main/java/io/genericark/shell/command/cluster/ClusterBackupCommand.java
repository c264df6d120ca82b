package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply;
import io.genericark.build.Version;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.NodeRole;
import io.genericark.process.FileAccess;
import io.genericark.shell.backup.Backup;
import io.genericark.shell.backup.Backup.SavedKit;
import io.genericark.shell.backup.BackupText;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.view.ClusterSnapshot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "backup",
        description = {
            "Writes what the cluster needs to come back on other machines: its definition, the script kits of this node,"
                    + " and versions. Only you can read the file.",
            "Not in it: the cluster key, secrets, jars, and the configuration of nodes."
        })
final class ClusterBackupCommand extends Subcommand implements Callable<Integer> {
    private record Written(String file, int resources, List<String> kits, List<String> missing) {}

    @Mixin
    private StaleOption stale = new StaleOption();

    @Parameters(paramLabel = "FILE", description = "must not exist yet")
    private Path file = Path.of("");

    @Override
    public Integer call() {
        if (Files.exists(file)) {
            throw UserFile.taken(file);
        }
        var snapshot = snapshot();
        var exit = stale.check(ark(), snapshot);
        var definition = Definition.of(snapshot.state());
        var scripts = ark().node().kitFiles();
        var backup = backup(snapshot, definition, scripts);
        write(BackupText.of(backup));
        var written = written(snapshot, backup, scripts);
        print(
                () -> ark().console().language().text(summary(written)) + "\n",
                () -> Json.document("ark.cluster-backup/1", snapshot, "written", written),
                () -> List.of(file.toString()));
        written.missing().forEach(each -> printErr("note: not in the backup: {}", Message.unstructured(each)));
        DefinitionSecrets.of(definition).sentences().forEach(each -> printErr("note: {}", Message.unstructured(each)));
        return exit.code();
    }

    private static Message summary(Written written) {
        var kits = written.kits().size();
        return Message.of(
                "wrote {}: {}, {}",
                written.file(),
                Message.of(written.resources() == 1 ? "{} resource" : "{} resources", written.resources()),
                Message.of(kits == 1 ? "{} script kit" : "{} script kits", kits));
    }

    private Backup backup(ClusterSnapshot snapshot, Definition definition, AdminReply.KitFileList scripts) {
        var nodes = new TreeMap<String, String>();
        snapshot.state()
                .nodes()
                .values()
                .forEach(node -> nodes.put(node.id().value(), node.role().name()));
        // after a recovery, resources are extended to nodes that have not been added again yet
        definition
                .resources()
                .values()
                .forEach(resource -> resource.priorities()
                        .keySet()
                        .forEach(node -> nodes.putIfAbsent(node.value(), NodeRole.VOTER.name())));
        var kits = scripts.kits().stream()
                .map(kit -> new SavedKit(
                        kit.name(),
                        kit.version(),
                        version(snapshot, snapshot.report().node(), kit.name()).shownHash(),
                        kit.files()))
                .toList();
        return new Backup(
                snapshot.state().cluster(),
                Instant.ofEpochMilli(snapshot.nowMillis())
                        .truncatedTo(ChronoUnit.SECONDS)
                        .toString(),
                Version.TEXT,
                nodes,
                ClusterExportCommand.text(definition).lines().toList(),
                kits,
                others(snapshot, kits));
    }

    /** The version of a kit as the node has last reported it. */
    private static KitVersion version(ClusterSnapshot snapshot, NodeId node, String kit) {
        var report = snapshot.state().kits().onNodes().get(node);
        var none = new KitVersion("", "");
        return report == null ? none : report.report().kits().getOrDefault(kit, none);
    }

    private static SortedMap<String, String> others(ClusterSnapshot snapshot, List<SavedKit> saved) {
        var others = new TreeMap<String, String>();
        for (Resource resource : snapshot.state().resources().values()) {
            var kit = KitCompatibility.baseName(resource.kit());
            if (saved.stream().noneMatch(each -> each.name().equals(kit))) {
                others.put(
                        kit,
                        resource.priorities().keySet().stream()
                                .map(node -> version(snapshot, node, kit).version())
                                .filter(version -> !version.isEmpty())
                                .findFirst()
                                .orElse(""));
            }
        }
        return others;
    }

    private Written written(ClusterSnapshot snapshot, Backup backup, AdminReply.KitFileList scripts) {
        var missing = new ArrayList<String>();
        backup.others().forEach((kit, version) -> {
            if (kit.indexOf(':') < 0) {
                missing.add("kit " + (kit + " " + version).strip() + ", which is no script of this node");
            }
        });
        scripts.leftOut().forEach(each -> missing.add(each.source() + ": " + each.reason()));
        return new Written(
                file.toString(),
                snapshot.state().resources().size(),
                backup.kits().stream().map(SavedKit::name).toList(),
                missing);
    }

    private void write(String text) {
        try {
            FileAccess.CURRENT.createFile(file, "rw-------");

        } catch (IOException e) {
            throw UserFile.unwritten(file, e);
        }
        try {
            Files.writeString(file, text, StandardCharsets.US_ASCII, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
        } catch (IOException e) {
            deleteQuietly();
            throw UserFile.unwritten(file, e);
        }
    }

    /** Deletes an incomplete backup file, which is worse than none. */
    private void deleteQuietly() {
        try {
            Files.deleteIfExists(file);
        } catch (IOException e) {
            printErr("{} is incomplete and could not be deleted: {}", file, e);
        }
    }
}

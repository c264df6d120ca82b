package io.genericark.shell.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.codec.Codec;
import io.genericark.config.ArkConfig;
import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigRefusedException;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.logging.LineFormats;
import io.genericark.logging.RecentLines;
import io.genericark.process.Platform;
import io.genericark.shell.command.cluster.ClusterExportCommand;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.NodeConfigFile;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.common.UserFile;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.render.Page;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeLogReader;
import io.genericark.shell.support.Bundle;
import io.genericark.shell.support.MachineFacts;
import io.genericark.shell.support.Redaction;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.text.Passwords;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "support-bundle",
        description = {
            "Collects what a support team needs in one zip file, without secrets: status, events, history, logs of all",
            "nodes, configuration, and facts about this machine. Only you can read the file.",
            "Works without quorum, and when no node runs here."
        })
final class SupportBundleCommand extends Subcommand implements Callable<Integer> {
    private static final Duration LONGEST = Duration.ofMinutes(1);
    private static final int LOG_LINES = 10_000;
    private static final int LONGEST_FILE = 4 << 20;

    /** A part that a command of ark prints. */
    private record Shown(String part, String command) {}

    private static final List<Shown> SHOWN = List.of(
            new Shown("version.txt", "version"),
            new Shown("status.txt", "status"),
            new Shown("status.json", "status -o json"),
            new Shown("nodes.txt", "node list"),
            new Shown("resources.txt", "resource list"),
            new Shown("quorum.txt", "cluster quorum"),
            new Shown("events.txt", "history events"),
            new Shown("history.txt", "history -n 1000"),
            new Shown("history.json", "history -n 1000 -o json"),
            new Shown("audit.txt", "history audit -n 1000"),
            new Shown("kits.txt", "kit list --nodes"),
            new Shown("plugins.txt", "plugin list"),
            new Shown("configuration.txt", "config show"),
            new Shown("timing.txt", "config show --timing"),
            new Shown("doctor.txt", "doctor"));

    private record Written(String file, long bytes, List<String> parts, List<Bundle.Missing> missing) {}

    @Option(
            names = "--file",
            paramLabel = "FILE",
            description = "the zip file, which must not exist yet; default: ark-support-TIME.zip in this directory")
    private @Nullable Path file;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "the configuration of the node on this machine; default: that of the running node, else /etc/ark/ark.conf")
    private @Nullable Path givenConfig;

    @Override
    public Integer call() throws InterruptedException {
        var target = file == null ? Path.of("ark-support-" + now() + ".zip") : file;
        var redaction = new Redaction(Passwords::isPassword);
        var snapshot = snapshotIfReachable();
        snapshot.ifPresent(seen -> redaction.addAllIn(Codec.mapper().valueToTree(seen.state())));
        var written = write(target, redaction, snapshot);
        var language = ark().console().language();
        var kilobytes = (written.bytes() + 1023) / 1024;
        print(
                () -> language.text(
                                "wrote {}: {} KB, {} parts",
                                written.file(),
                                kilobytes,
                                written.parts().size()) + "\n",
                () -> Json.document("ark.support-bundle/1", written),
                () -> List.of(written.file()));
        byReason(written.missing())
                .forEach((why, parts) -> printErr(
                        "note: missing: {}: {}",
                        parts.stream().map(language::text).collect(Collectors.joining(", ")),
                        Message.unstructured(why)));
        printErr(
                "Passwords, keys and tokens that ark recognizes were removed. Look through the file before you send it.");
        return Exit.OK.code();
    }

    /** Groups the missing parts by reason: without a running node, most of them have the same one. */
    private static Map<String, List<String>> byReason(List<Bundle.Missing> missing) {
        var reasons = new LinkedHashMap<String, List<String>>();
        missing.forEach(each ->
                reasons.computeIfAbsent(each.why(), why -> new ArrayList<>()).add(each.part()));
        return reasons;
    }

    private String now() {
        return DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
                .withZone(ZoneOffset.UTC)
                .format(Instant.ofEpochMilli(nowMillis()));
    }

    private Optional<ClusterSnapshot> snapshotIfReachable() {
        try {
            return Optional.of(snapshot());
        } catch (CommandFailure noNode) {
            return Optional.empty(); // each part that needs the node says why it is missing
        }
    }

    private Written write(Path target, Redaction redaction, Optional<ClusterSnapshot> snapshot)
            throws InterruptedException {
        var done = false;
        var created = false;
        try (var bundle = Bundle.create(target, redaction::apply)) {
            created = true;
            addFiles(bundle, redaction);
            addDefinition(bundle, redaction);
            for (var shown : SHOWN) {
                add(bundle, shown);
            }
            if (snapshot.isPresent()) {
                addLogs(bundle, snapshot.get());
            }
            if (Platform.isWindows()) {
                add(bundle, "service.log", Platform.CURRENT.configDirectory().resolve("service.log"));
            } else {
                bundle.add("journal.txt", "the service in the journal of this machine", MachineFacts.journal());
            }
            bundle.add("machine.txt", "this machine", MachineFacts.all());
            bundle.add("environment.txt", "variables of this command", MachineFacts.environment(System.getenv()));
            bundle.finish();
            done = true;
            return new Written(
                    target.toAbsolutePath().toString(), Files.size(target), bundle.parts(), bundle.missing());
        } catch (FileAlreadyExistsException e) {
            throw UserFile.taken(target);
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "{} was not written: {}. Next: choose a file in a directory with free space that you may write to",
                    target,
                    e);
        } finally {
            if (created && !done) {
                target.toFile().delete(); // half a bundle would mislead
            }
        }
    }

    private void add(Bundle bundle, Shown shown) throws IOException, InterruptedException {
        var out = new StringWriter();
        var err = new StringWriter();
        var console = new Console(
                new PrintWriter(out),
                new PrintWriter(err),
                () -> Page.PLAIN,
                Console.Person.NOBODY,
                ark().console().time());
        var run = Thread.ofVirtual()
                .start(() -> ArkCommandLine.on(ark().node(), console)
                        .execute(shown.command().split(" ")));
        if (!run.join(LONGEST)) {
            run.interrupt();
            bundle.isMissing(
                    shown.part(), "ark " + shown.command() + " took longer than " + LONGEST.toSeconds() + " s");
            return;
        }
        console.out().flush();
        console.err().flush();
        if (out.toString().isBlank()) {
            bundle.isMissing(
                    shown.part(),
                    err.toString().isBlank() ? "it is empty" : err.toString().replaceFirst("^ark: ", ""));
        } else {
            bundle.add(shown.part(), "ark " + shown.command(), err + out.toString());
        }
    }

    private void addDefinition(Bundle bundle, Redaction redaction) throws IOException {
        var part = "definition.txt";
        try {
            var snapshot = snapshot();
            var warning = snapshot.hasQuorum() && snapshot.report().leaseLeftMillis() >= 0
                    ? ""
                    : "# This node has no lease, so the definition may be incomplete or empty.\n";
            var masked = Definition.of(snapshot.state()).withValues(redaction::value);
            bundle.addMasked(part, "ark cluster export --stale", warning + ClusterExportCommand.text(masked));
        } catch (CommandFailure e) {
            bundle.isMissing(part, e.message().text());
        }
    }

    private void addLogs(Bundle bundle, ClusterSnapshot snapshot) throws IOException, InterruptedException {
        var nodes = new TreeSet<NodeId>(snapshot.state().nodes().keySet());
        nodes.add(snapshot.report().node());
        var reader = new NodeLogReader(ark().node(), 0, Level.TRACE, "");
        var found = EachNode.ask(nodes, node -> reader.latest(node, LOG_LINES));
        for (var node : found.answers().entrySet()) {
            bundle.add(
                    "logs/" + node.getKey() + ".txt",
                    "the log of " + node.getKey(),
                    node.getValue().lines().stream().map(LineFormats::text).collect(Collectors.joining()));
        }
        found.missing().forEach((node, why) -> bundle.isMissing("logs/" + node + ".txt", why.getMessage() + ""));
    }

    /** What is on this machine, whether the node runs or not. Its secrets are read first, to remove them from everything. */
    private void addFiles(Bundle bundle, Redaction redaction) throws IOException {
        var config = NodeConfigFile.of(ark(), givenConfig);
        if (!Files.exists(config)) {
            bundle.isMissing("files of the node", "there is no " + config + ". Next: ark support-bundle --config FILE");
            return;
        }
        Optional<ArkConfig> loaded = Optional.empty();
        var problem = "";
        try {
            loaded = Optional.of(ConfigFile.load(config).config());
        } catch (ConfigRefusedException e) {
            problem = String.valueOf(e.getMessage());
        }
        redaction.addAllIn(text(config));
        if (loaded.isPresent() && !addSecrets(loaded.get(), redaction)) {
            bundle.isMissing(
                    "secrets to remove",
                    "cannot read " + loaded.get().kits().secretsDir()
                            + ", so a secret that a program has printed may still be here. Next: run this command as root");
        }
        add(bundle, "ark.conf", config);
        if (loaded.isEmpty()) {
            bundle.isMissing("files of the node", problem);
            return;
        }
        var state = loaded.get().node().stateDir();
        var guard = loaded.get().guard().logFile();
        add(bundle, "files/guard.log", guard);
        add(bundle, "files/guard.log.err", guard.resolveSibling(guard.getFileName() + ".err"));
        add(bundle, "files/recent.jsonl", state.resolve(RecentLines.DIRECTORY).resolve("recent.jsonl"));
        if (loaded.get().log().file().isPresent()) {
            add(bundle, "files/ark.log", loaded.get().log().file().get());
        }
    }

    /** Registers this node's secrets for redaction. Returns false if some of them cannot be read. */
    private static boolean addSecrets(ArkConfig config, Redaction redaction) {
        text(config.cluster().keyFile()).lines().forEach(redaction::add);
        var alerts = text(config.alertsFile());
        redaction.addAllIn(alerts);
        redaction.addUrlsIn(alerts);
        try (var secrets = Files.list(config.kits().secretsDir())) {
            var files = secrets.filter(Files::isRegularFile).toList();
            files.forEach(secret -> redaction.add(text(secret)));
            return files.stream().allMatch(Files::isReadable);
        } catch (NoSuchFileException none) {
            return true;
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static String text(Path file) {
        try {
            return tail(file);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static void add(Bundle bundle, String part, Path path) throws IOException {
        String text;
        try {
            text = tail(path);
        } catch (NoSuchFileException e) {
            bundle.isMissing(part, "there is no " + path);
            return;
        } catch (IOException e) {
            bundle.isMissing(part, "cannot read " + path + ": " + e + ". Next: run this command as root");
            return;
        }
        bundle.add(part, path.toString(), text);
    }

    /** The end of a file, however long it is. */
    private static String tail(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(0, Files.size(file) - LONGEST_FILE));
            return new String(in.readNBytes(LONGEST_FILE), UTF_8);
        }
    }
}

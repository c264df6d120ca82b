package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.genericark.config.ArkConfig.Cluster;
import io.genericark.config.ArkConfig.Guard;
import io.genericark.config.ArkConfig.KitHost;
import io.genericark.config.ArkConfig.Kits;
import io.genericark.config.ArkConfig.Node;
import io.genericark.config.ArkConfig.Python;
import io.genericark.config.ArkConfig.QuorumLossAction;
import io.genericark.config.NodesReader.Entry;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.process.Platform;
import io.genericark.text.ForeignQuotesException;
import io.genericark.text.HoconFile;
import io.genericark.text.PemFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a configuration file over the defaults. Reads files; changes nothing. */
public final class ConfigFile {
    private static final long SHORTEST_INTERVAL_MILLIS = 1_000;
    private static final long LONGEST_INTERVAL_MILLIS = Duration.ofDays(7).toMillis();
    private static final long LONGEST_PERIOD_MILLIS = Duration.ofDays(30).toMillis();
    private static final Path HOSTS = Path.of("/etc/hosts");
    private static final Config REFERENCE = reference();

    private ConfigFile() {}

    private static Config reference() {
        Config reference = ConfigFactory.parseResources(ConfigFile.class.getClassLoader(), "reference.conf");
        return Platform.isWindows() ? WindowsSettings.defaults(Platform.CURRENT).withFallback(reference) : reference;
    }

    /** A configuration that a node may start with, and its warnings. */
    public record Loaded(ArkConfig config, List<ConfigProblem> warnings) {}

    /** Reads and checks everything; all problems are in the one exception. */
    public static Loaded load(Path file) throws ConfigRefusedException {
        Findings findings = new Findings();
        Config written = parse(file, findings);
        Config resolved = resolve(file, written, findings);
        new KnownKeys(REFERENCE.root(), findings).check(resolved.root());
        Path directory = file.toAbsolutePath().resolveSibling("");
        Values values = new Values(resolved, written.resolveWith(resolved).root(), directory, findings);
        ArkConfig config = read(file.toAbsolutePath(), values);
        if (Platform.isWindows()) {
            WindowsSettings.check(config, values);
        }
        findings.refuseErrors(file);
        return new Loaded(config, findings.all());
    }

    private static Config parse(Path file, Findings findings) throws ConfigRefusedException {
        try {
            return HoconFile.parse(file);
        } catch (UnknownEncodingException e) {
            findings.error(
                    e.place(),
                    Message.unstructured(e.what()),
                    Message.of("names and paths would be garbled"),
                    Message.unstructured(e.next()));
        } catch (ForeignQuotesException e) {
            findings.error(e);
        } catch (IOException | ConfigException.IO e) {
            findings.error(
                    file.toString(),
                    Message.of("the file cannot be read"),
                    e instanceof NoSuchFileException ? Message.of("it does not exist") : Message.of(e),
                    Message.of("check its path and permissions; reference.conf lists every key"));
        } catch (ConfigException e) {
            String where = e.origin() == null ? file.toString() : Findings.where(e.origin());
            findings.error(
                    where, Message.of("the file is not valid HOCON"), Message.of(e), Message.of("fix this line"));
        }
        throw new ConfigRefusedException(file.toString(), findings.all());
    }

    private static Config resolve(Path file, Config written, Findings findings) throws ConfigRefusedException {
        try {
            return written.withFallback(REFERENCE).resolve();
        } catch (ConfigException e) {
            findings.error(
                    file.toString(),
                    Message.of("a substitution cannot be resolved"),
                    Message.of(e),
                    Message.of("set the missing value, or write ${?NAME} if it is optional"));
            throw new ConfigRefusedException(file.toString(), findings.all());
        }
    }

    private static ArkConfig read(Path file, Values values) {
        QuorumLossAction action = values.choice("ark.quorum-loss-action", QuorumLossAction.values());
        Node node = node(values);
        List<Entry> entries = nodes(values, node.name());
        TimingConfig timing = TimingReader.read(values);
        Plugins plugins = plugins(values, node);
        return new ArkConfig(
                file,
                cluster(values),
                node,
                entries.stream().map(Entry::member).toList(),
                StoreReader.read(values, entries, timing),
                TcpRemoteReader.read(values),
                timing,
                action,
                values.file("ark.scripts-dir"),
                plugins.installed(),
                plugins.program(),
                new Kits(
                        values.file("ark.kits.secrets-dir"),
                        values.choice("ark.kits.python", Python.values()),
                        values.file("ark.kits.ocf-root"),
                        values.text("ark.kits.systemctl"),
                        certificates(values, "ark.kits.trusted-certificates")),
                interval(values, "ark.preflight.interval"),
                interval(values, "ark.standby.interval"),
                timeOfDay(values, "ark.rehearsal.at"),
                health(values),
                new KitHost(
                        values.bytes("ark.kit-host.max-heap") / (1024 * 1024), values.texts("ark.kit-host.jvm-args")),
                new Guard(
                        values.file("ark.guard.log-file"),
                        values.millis("ark.guard.clock-jump", 0),
                        values.file("ark.guard.sysrq-file"),
                        values.optionalFile("ark.guard.watchdog")),
                LogReader.read(values),
                values.file("ark.alerts-file"),
                MetricsReader.read(values),
                values.asText());
    }

    private static List<Path> certificates(Values values, String path) {
        List<Path> files = values.texts(path).stream().map(values::besideFile).toList();
        for (Path file : files) {
            try {
                PemFile.certificates(file);
            } catch (IOException e) {
                values.error(
                        path,
                        Message.of(e),
                        Message.of("no signed jar could be checked"),
                        Message.of("name the signer's certificate, as keytool -exportcert -rfc writes it"));
            }
        }
        return files;
    }

    private static Duration interval(Values values, String path) {
        long millis = values.millis(path, 0);
        if (millis != 0 && (millis < SHORTEST_INTERVAL_MILLIS || millis > LONGEST_INTERVAL_MILLIS)) {
            values.error(
                    path,
                    Message.of("{} is {}", path, Message.of("{} ms", millis)),
                    Message.of("shorter intervals load AWS and the kits; longer ones report problems too late"),
                    Message.of("choose 1 s to 7 days, or 0 to disable it"));
        }
        return Duration.ofMillis(millis);
    }

    private static ArkConfig.Health health(Values values) {
        return new ArkConfig.Health(
                values.flag("ark.health.ec2-events"),
                values.texts("ark.health.disks").stream()
                        .map(values::besideFile)
                        .toList(),
                values.bytes("ark.health.min-free"),
                HealthReader.ping(values),
                HealthReader.units(values),
                period(values, "ark.health.lead-time"),
                period(values, "ark.health.hold"),
                interval(values, "ark.health.interval"));
    }

    private static Duration period(Values values, String path) {
        long before = values.findings().errors();
        long millis = values.millis(path, 0);
        if (values.findings().errors() == before
                && (millis < SHORTEST_INTERVAL_MILLIS || millis > LONGEST_PERIOD_MILLIS)) {
            values.error(
                    path,
                    Message.of("{} is {}", path, Message.of("{} ms", millis)),
                    Message.of("that is out of range"),
                    Message.of("choose 1 s to 30 days"));
        }
        return Duration.ofMillis(millis);
    }

    private static Optional<LocalTime> timeOfDay(Values values, String path) {
        String text = values.text(path).strip();
        if (text.equalsIgnoreCase("off")) {
            return Optional.empty();
        }
        try {
            return Optional.of(LocalTime.parse(text, DateTimeFormatter.ofPattern("H:mm")));
        } catch (DateTimeParseException e) {
            values.error(
                    path,
                    Message.of("{} is {}", path, "'" + text + "'"),
                    Message.of("that is not a time of day"),
                    Message.of("write hours and minutes in quotes, such as \"03:00\", or off"));
            return Optional.empty();
        }
    }

    private static Cluster cluster(Values values) {
        Cluster cluster = new Cluster(values.text("ark.cluster.name"), values.file("ark.cluster.key-file"));
        KeyFileCheck.check(cluster.keyFile(), values.where("ark.cluster.key-file"), values.findings());
        return cluster;
    }

    private static Node node(Values values) {
        String name = values.text("ark.node.name");
        return new Node(
                new NodeId(name.isBlank() ? "unnamed" : name),
                values.file("ark.node.state-dir"),
                values.file("ark.node.run-dir"),
                values.file("ark.node.admin-socket"),
                values.optionalText("ark.node.admin-group"),
                values.optionalText("ark.node.operator-group"),
                values.optionalText("ark.node.read-group"),
                command(values, "ark.node.reboot-command"));
    }

    private static List<String> command(Values values, String path) {
        long before = values.findings().errors();
        List<String> command = values.texts(path);
        if (command.isEmpty() && values.findings().errors() == before) {
            values.error(
                    path,
                    Message.of("{} is empty", path),
                    Message.of("it names a program and its arguments"),
                    Message.of("write [systemctl, reboot], or remove this line"));
        }
        return command;
    }

    private static List<Entry> nodes(Values values, NodeId self) {
        long before = values.findings().errors();
        List<Entry> entries = new NodesReader(values).read();
        if (values.findings().errors() == before) {
            new NodesCheck(values.findings(), values.where("ark.nodes"), entries, StoreReader.votes(values))
                    .check(self, values.where("ark.node.name"));
            LoopbackNames.of(HOSTS).check(entries, values.findings());
        }
        return entries;
    }

    private record Plugins(Path installed, Optional<Path> program) {}

    /**
     * The launcher says where the program is. Its own directory is no place to install jars, also when it was chosen, because an upgrade may
     * delete them there. Without the launcher, all jars are expected next to the configuration file.
     */
    private static Plugins plugins(Values values, Node node) {
        Optional<Path> chosen = values.optionalFile("ark.plugins-dir");
        String dist = System.getProperty("ark.dist");
        if (dist == null) {
            return new Plugins(chosen.orElse(values.besideFile("plugins")), Optional.empty());
        }
        Path program = Path.of(dist, "plugins");
        return chosen.isEmpty() || chosen.get().equals(program)
                ? new Plugins(node.stateDir().resolve("plugins"), Optional.of(program))
                : new Plugins(chosen.get(), Optional.empty());
    }

    /** Reads {@code ark.tcp-remote}, the hosts by which a node tests whether it is cut off. */
    private static final class TcpRemoteReader {
        private static final String AT = "ark.tcp-remote";

        private TcpRemoteReader() {}

        static List<HostPort> read(Values values) {
            List<HostPort> hosts = new ArrayList<>();
            for (String text : values.texts(AT)) {
                try {
                    hosts.add(HostPort.parse(text));
                } catch (IllegalArgumentException e) {
                    values.error(
                            AT,
                            Message.of("{}: {}", AT, Message.of(e)),
                            Message.of("the node connects to this address"),
                            Message.of("write for example {}", "[\"10.0.0.1:443\", \"10.0.1.1:443\"]"));
                }
            }
            return hosts;
        }
    }
}

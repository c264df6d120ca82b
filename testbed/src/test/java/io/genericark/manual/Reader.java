package io.genericark.manual;

import io.genericark.api.Ability;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Preflight;
import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.diff.FileEntry;
import io.genericark.heartbeat.Datagram;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.shell.command.syntax.Durations;
import io.genericark.shell.line.Words;
import io.genericark.testing.OutputBlock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;

/** Goes through one page: plays the steps of each {@link OutputBlock}, and types its commands. The README of the situations lists the steps. */
final class Reader {
    static final Path SITUATIONS = KitCatalogue.FILE.resolveSibling("situations");

    private static final Pattern STEP = Pattern.compile("(?:\"[^\"]*\"|'[^'\n]*'|[^;\n])+");
    private static final Pattern SYSTEMCTL = Pattern.compile("(?:sudo )?systemctl (start|stop|restart) ark");
    private static final long START_MILLIS = 4_000;
    private static final long STOP_WITHIN_MILLIS = 300_000;
    private static final long PROTECTED_WITHIN_MILLIS = 60_000;
    private static final long POLL_MILLIS = 5_000;

    private final String page;
    private final Terminal terminal;
    private final Path directory;
    private final Topology topology;
    private @Nullable SimulatedCluster cluster;
    private String name = "prod";
    private String store = "s3://my-bucket/ark/prod";
    private String on = "";
    private int exitCode;
    private boolean nextChangeFails;

    /** @param directory for the files of the nodes */
    Reader(String page, Terminal terminal, Path directory, Topology topology) {
        this.page = page;
        this.terminal = terminal;
        this.directory = directory;
        this.topology = topology;
    }

    /** The page with the output that its commands print. */
    String generate() {
        OutputBlock.in(page); // fails for a malformed comment
        return OutputBlock.rewrite(page, block -> {
            if (block.commands().isEmpty()) {
                throw new IllegalArgumentException("a block has no command after '$ ' or 'NODE# ': " + block.body());
            }
            play(block.steps());
            return block.commands().stream()
                    .map(typed -> typed.withPrompt() + explained(typed.text(), () -> type(typed.node(), typed.text())))
                    .collect(Collectors.joining());
        });
    }

    /** Types the commands of a block of a {@link Procedure}. Each change must succeed, unless the step {@code fails} precedes it. */
    void follow(OutputBlock block) {
        play(block.steps());
        for (var typed : block.commands()) {
            if (topology.omits(typed.withPrompt())) {
                continue;
            }
            var printed = explained(typed.text(), () -> type(typed.node(), typed.text()));
            if (Procedure.isChange(typed.text())) {
                var isAsShown = nextChangeFails == (exitCode != 0);
                nextChangeFails = false;
                if (!isAsShown) {
                    throw new IllegalStateException("'" + typed.text() + "': exit code " + exitCode + ": " + printed);
                }
            }
        }
    }

    /** Lets the cluster settle, and returns the services that are still not protected, each with the reason. */
    List<String> awaitProtection() {
        var unprotected = unprotected();
        for (long waited = 0; !unprotected.isEmpty() && waited < PROTECTED_WITHIN_MILLIS; waited += POLL_MILLIS) {
            cluster().pause(POLL_MILLIS);
            unprotected = unprotected();
        }
        return unprotected;
    }

    private List<String> unprotected() {
        var status = new ObjectMapper().readTree(type("", "ark status -o json"));
        var verdicts = new TreeMap<String, String>();
        status.required("hierarchies")
                .forEach(row -> verdicts.put(row.required("name").asString(), "has no verdict"));
        if (verdicts.isEmpty()) {
            throw new IllegalArgumentException("the cluster has no service that could be protected");
        }
        for (var row : status.required("protection")) {
            var name = row.required("hierarchy").asString();
            var verdict = row.required("verdict").asString();
            if (verdict.equals("PROTECTED")) {
                verdicts.remove(name);
            } else {
                verdicts.put(name, "is " + verdict + ": " + row.required("why"));
            }
        }
        return verdicts.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue())
                .toList();
    }

    /** Whether these steps, or a situation that they use, start a new cluster. */
    static boolean startsCluster(String steps) {
        return split(steps)
                .anyMatch(step -> step.startsWith("nodes ")
                        || (step.startsWith("use ") && startsCluster(situation(step.substring("use ".length())))));
    }

    private static String situation(String name) {
        return Pages.read(SITUATIONS.resolve(name + ".txt"));
    }

    private static String explained(String line, Supplier<String> action) {
        try {
            return action.get();
        } catch (RuntimeException e) {
            throw new IllegalStateException("'" + line + "': " + e.getMessage(), e);
        }
    }

    private static Stream<String> split(String steps) {
        return STEP.matcher(steps.replaceAll("(?m)^ *#.*", "").replaceAll("\\\\\n *", ""))
                .results()
                .map(MatchResult::group)
                .map(String::strip)
                .filter(step -> !step.isEmpty());
    }

    void play(String steps) {
        split(steps)
                .filter(step -> !topology.omits(step))
                .forEach(step -> explained(step, () -> {
                    step(step);
                    return "";
                }));
    }

    private void step(String line) {
        var words = line.startsWith("ark ") ? List.of("ark") : Words.of(line);
        var rest = words.subList(1, words.size());
        switch (words.getFirst()) {
            case "use" -> play(situation(only(rest)));
            case "name" -> name = only(rest);
            case "store" -> store = only(rest);
            case "nodes" -> {
                cluster = new SimulatedCluster(name, store, topology.nodes(line), directory);
                on = "";
                cluster().pause(START_MILLIS);
            }
            case "ark", "systemctl" -> {
                var printed = type("", line);
                if (exitCode != 0) {
                    throw new IllegalArgumentException(
                            "exit code " + exitCode + "; if that is intended, add '|| true': " + printed);
                }
            }
            case "on" -> on = cluster().node(only(rest)).id.value();
            case "advance" -> cluster().pause(Durations.parse(only(rest)).toMillis());
            case "skip" -> cluster().scenario.skip(Durations.parse(only(rest)).toMillis());
            case "in" -> cluster().in(Durations.parse(rest.getFirst()).toMillis(), () -> step(line.split(" +", 3)[2]));
            case "answer" -> rest.forEach(answer -> terminal.answers.add(answer.equals("-") ? "" : answer));
            case "fails" -> nextChangeFails = true;
            case "ends-unprotected", "not-with-store" -> only(rest); // the reason; Procedure reads these steps
            case "width" -> terminal.width = Integer.parseInt(only(rest));
            case "file" -> write(rest.get(0), rest.get(1));
            default -> machineStep(line, words.getFirst(), rest);
        }
    }

    /** A step that changes what the machines have, or how they behave. */
    private void machineStep(String line, String verb, List<String> words) {
        var at = words.lastIndexOf("on");
        var rest = at < 0 ? words : words.subList(0, at);
        Supplier<List<SimulatedNode>> nodes = () -> at < 0
                ? List.copyOf(cluster().nodes())
                : words.stream().skip(at + 1).map(cluster()::node).toList();
        switch (verb) {
            case "script" -> nodes.get().forEach(node -> node.install(script(rest)));
            case "no-kit" -> nodes.get().forEach(node -> node.uninstall(only(rest)));
            case "finding" -> nodes.get().forEach(node -> find(node, rest));
            case "compared" -> nodes.get().forEach(node -> writeCompared(node, rest));
            case "no-findings" -> nodes.get().forEach(node -> node.findings.remove(new Tag(only(rest))));
            case "lag" -> nodes.get().forEach(node -> database(rest).lag(node.id, Long.parseLong(rest.get(1))));
            case "copy-fails" -> nodes.get().forEach(node -> database(rest).fail(node.id, rest.get(1)));
            case "copy-works" -> nodes.get().forEach(node -> database(rest).fail(node.id, ""));
            case "version" ->
                nodes.get()
                        .forEach(node -> node.upgradeTo(
                                only(rest).equals("new")
                                        ? new Datagram.Build(FormatLevels.NEWEST, Pages.VERSION)
                                        : new Datagram.Build(
                                                cluster().scenario.state().formatLevel(), only(rest))));
            case "store-error" ->
                cluster()
                        .scenario
                        .storeFailsWith(Diagnostic.error(
                                Message.unstructured(words.get(0)),
                                Message.unstructured(words.get(1)),
                                Message.unstructured(words.get(2))));
            default -> cluster().scenario.play(line);
        }
    }

    private SimulatedDatabase database(List<String> words) {
        return cluster().database(new Tag(words.getFirst()));
    }

    /** {@code FILE [@VERSION] [+ABILITY ...] [PARAMETER[=DEFAULT] ...]}. */
    private static KitInfo script(List<String> words) {
        var version = "1.0";
        var abilities = EnumSet.of(Ability.QUICK_CHECK);
        var parameters = new ArrayList<ParameterSpec>();
        for (var word : words.subList(1, words.size())) {
            var pair = word.split("=", 2);
            switch (word.charAt(0)) {
                case '@' -> version = word.substring(1);
                case '+' -> abilities.add(Ability.valueOf(constant(word.substring(1))));
                default ->
                    parameters.add(
                            pair.length == 1
                                    ? ParameterSpec.required(word, ParameterType.TEXT, "")
                                    : ParameterSpec.optional(pair[0], ParameterType.TEXT, pair[1], ""));
            }
        }
        return KitCatalogue.script(words.getFirst(), version, abilities, parameters);
    }

    /** The words are a tag, a path, its content, and the id of its user and group. */
    private void writeCompared(SimulatedNode node, List<String> words) {
        var id = Integer.parseInt(words.get(3));
        var entry = new FileEntry(
                words.get(1),
                FileEntry.Kind.FILE,
                true,
                FileEntry.Gap.NONE,
                words.get(2).hashCode(),
                0644,
                id,
                id,
                cluster().nowMillis());
        node.comparedFiles
                .computeIfAbsent(new Tag(words.get(0)), _ -> new TreeMap<>())
                .put(entry.path(), entry);
    }

    /** {@code TAG SEVERITY WHAT WHY [NEXT]}; it replaces an earlier finding about the same thing. */
    private static void find(SimulatedNode node, List<String> words) {
        var finding = new Preflight.Finding(
                Preflight.Severity.valueOf(constant(words.get(1))),
                words.get(2),
                words.get(3),
                words.size() > 4 ? words.get(4) : "");
        var findings = node.findings.computeIfAbsent(new Tag(words.getFirst()), _ -> new ArrayList<>());
        findings.removeIf(earlier -> earlier.what().equals(finding.what()));
        findings.add(finding);
    }

    private static String constant(String word) {
        return word.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Saves the only code block of the page that has these words. */
    private void write(String file, String words) {
        var pieces = OutputBlock.rewrite(page, _ -> "").split("(?m)^ *```[a-z]*\n", -1);
        var blocks = IntStream.range(0, pieces.length)
                .filter(i -> i % 2 == 1 && pieces[i].contains(words))
                .mapToObj(i -> pieces[i])
                .toList();
        try {
            Files.writeString(terminal.file(file), only(blocks));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String only(List<String> words) {
        if (words.size() != 1) {
            throw new IllegalArgumentException("expected exactly one, but found " + words);
        }
        return words.getFirst();
    }

    /** Returns what the command prints. */
    String type(String prompt, String typed) {
        var line = typed.replaceFirst(" {2,}#.*", "");
        if (line.equals("echo $?")) {
            return exitCode + "\n";
        }
        var node = node(prompt.isEmpty() ? on : prompt);
        var systemctl = SYSTEMCTL.matcher(line);
        if (systemctl.matches()) {
            systemctl(Objects.requireNonNull(systemctl.group(1)), node);
            return "";
        }
        if (!line.matches("(?s)(sudo )?ark .*")) {
            throw new IllegalArgumentException("only ark, systemctl start|stop|restart ark, and echo $? can be typed");
        }
        if (line.matches("(?s).*\\| *(head|tail) \\d.*")) {
            throw new IllegalArgumentException("only ark's own shell knows that; write head -5 or tail -5");
        }
        var ran = terminal.run(cluster(), node, line);
        exitCode = ran.exitCode();
        return ran.screen();
    }

    /** The named node; without a name, the first one that runs. */
    private SimulatedNode node(String named) {
        return named.isEmpty()
                ? cluster().nodes().stream()
                        .filter(SimulatedNode::runs)
                        .findFirst()
                        .orElseThrow()
                : cluster().node(named);
    }

    private void systemctl(String verb, SimulatedNode node) {
        exitCode = 0;
        if (!verb.equals("start")) {
            cluster().scenario.play("stop " + node.id);
            if (!cluster().advanceUntil(() -> !node.runs(), STOP_WITHIN_MILLIS)) {
                throw new IllegalStateException(node.id + " does not stop");
            }
        }
        if (!verb.equals("stop")) {
            cluster().scenario.play("start " + node.id);
            cluster().pause(START_MILLIS);
        }
    }

    SimulatedCluster cluster() {
        if (cluster == null) {
            throw new IllegalArgumentException("there is no cluster yet: begin with 'use SITUATION' or 'nodes ...'");
        }
        return cluster;
    }
}

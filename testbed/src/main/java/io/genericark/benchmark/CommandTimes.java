package io.genericark.benchmark;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.Installation;
import io.genericark.demo.cluster.Timeline;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How long a user waits for each command, for the shell's start and for each call of the page, with 3 and with 300 resources. Three real
 * nodes of a checkout run on this machine, and that checkout's launcher runs the commands. AWS is simulated.
 */
final class CommandTimes {
    private static final List<NodeId> NODES = List.of(new NodeId("node-a"), new NodeId("node-b"), new NodeId("node-c"));
    private static final NodeId HERE = NODES.getFirst();
    private static final int MORE_SERVICES = 99;
    private static final int MOST_ROUNDS = 5;

    /** What takes longer than this is measured once, so that the whole table takes a few minutes. */
    private static final Duration TIME_FOR_EACH = Duration.ofMillis(500);

    /** Success, degraded, and a plan with changes. */
    private static final List<Integer> USUAL_EXITS = List.of(0, 3, 10);

    private static final String CIB = """
            <cib><configuration><nodes><node id="1" uname="node-a"/></nodes><resources>
            <primitive id="web" class="systemd" type="nginx"/>
            </resources></configuration></cib>
            """;

    /** Something that a user waits for. */
    record Step(String label, Action action) {}

    interface Action {
        /** @param directory is new in each round */
        void run(Path directory) throws IOException, InterruptedException;
    }

    private final Path checkout;
    private final Path scratch;
    private final DemoCluster cluster;
    private final Set<String> failures = new HashSet<>();

    private CommandTimes(Path checkout, Path scratch, DemoCluster cluster) {
        this.checkout = checkout;
        this.scratch = scratch;
        this.cluster = cluster;
    }

    /** Prints the table as Markdown, slowest first, and its progress to standard error. Fails at the end if a command has failed. */
    static void print(Path checkout) throws IOException, InterruptedException {
        var training = new ProcessBuilder(checkout.resolve("ark").toString(), "__train").inheritIO();
        if (training.start().waitFor() != 0) {
            throw new IOException("cannot make the class-data archives. Next: see " + checkout + "/build/training.log");
        }
        var scratch = Files.createTempDirectory("ark-commands-");
        try {
            var program =
                    new Installation(checkout, checkout.resolve("build/dist")).withOnly(List.of("http-echo"), scratch);
            writeKit(program.scripts(), Files.createDirectory(scratch.resolve("marks")));
            try (var cluster =
                    DemoCluster.startWithAllKits(NODES, ClientPath.ROUTE_TABLE, program, new Timeline(_ -> {}))) {
                new CommandTimes(checkout, scratch, cluster).measure();
            }
        } finally {
            try (var files = Files.walk(scratch)) {
                for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    /** A kit whose resource is an empty file, so that its actions take as little time as they can. */
    private static void writeKit(Path scripts, Path marks) throws IOException {
        var kit = Files.createDirectory(scripts.resolve("marker"));
        Files.writeString(kit.resolve("kit.conf"), "summary = \"an empty file\"\nversion = \"1.0\"\ntype = external\n");
        for (var action : Map.of("restore", "touch", "remove", "rm -f", "quickCheck", "test -e")
                .entrySet()) {
            var script = "#!/bin/sh\n%s \"%s/$ARK_NODE-$ARK_TAG\"\n".formatted(action.getValue(), marks);
            Files.setPosixFilePermissions(
                    Files.writeString(kit.resolve(action.getKey()), script),
                    PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private void measure() throws IOException, InterruptedException {
        define("resource create app --kit marker\nresource start app\n");
        var few = inCluster();
        few.putAll(times(TimedLines.LOCAL));
        few.putAll(rounds(List.of(new Step("the shell, until `exit` has ended it", this::shell))));
        define(IntStream.range(0, MORE_SERVICES)
                .mapToObj(i -> CommandScale.service("s" + i, "--kit marker check-interval=1h"))
                .collect(Collectors.joining()));
        var many = inCluster();

        System.out.println("| | 3 resources, ms | 300 resources, ms |");
        System.out.println("|---|---|---|");
        few.keySet().stream()
                .sorted(Comparator.comparingDouble(
                        label -> -Math.max(few.getOrDefault(label, 0.0), many.getOrDefault(label, 0.0))))
                .forEach(label -> System.out.printf("| %s | %s | %s |%n", label, cell(few, label), cell(many, label)));
        System.out.println();
        new TreeMap<>(TimedLines.UNTIMED)
                .forEach((why, names) -> System.out.println("- Not timed: " + names + ". " + why + "."));
        if (!failures.isEmpty()) {
            throw new IOException(failures.size() + " rows have failed");
        }
    }

    private String cell(Map<String, Double> millis, String label) {
        if (failures.contains(label)) {
            return "failed";
        }
        return millis.containsKey(label) ? String.format(Locale.ROOT, "%,.0f", millis.get(label)) : "";
    }

    /** Adds these services, and writes the definition of the whole cluster. */
    private void define(String commands) throws IOException {
        prepare("ark cluster apply " + Files.writeString(scratch.resolve("more.ark"), commands) + " --yes");
        Files.writeString(scratch.resolve("cluster.ark"), prepare("ark cluster export") + "\n");
    }

    private String prepare(String line) {
        var output = cluster.ask(HERE, line);
        if (output.code() != 0) {
            throw new IllegalStateException(line + " has failed: " + output.text());
        }
        return output.text();
    }

    private Map<String, Double> inCluster() throws IOException, InterruptedException {
        var millis = times(TimedLines.CLUSTER);
        millis.putAll(rounds(
                List.of(new Step("Tab after `ark resource show`", in -> ark(in, "__complete", "ark resource show ")))));
        var began = System.nanoTime();
        try (var page = PageCalls.open(builder(scratch, launcher(), "ui", "--port", "0"))) {
            millis.put("`ui`, until a user has logged in", (System.nanoTime() - began) / 1e6);
            for (var round : page.rounds()) {
                millis.putAll(rounds(round));
            }
        }
        return millis;
    }

    private Map<String, Double> times(List<List<String>> rounds) throws IOException, InterruptedException {
        var millis = new LinkedHashMap<String, Double>();
        for (var lines : rounds) {
            millis.putAll(rounds(lines.stream()
                    .map(line -> new Step("`" + line + "`", in -> ark(in, line.split(" ", -1))))
                    .toList()));
        }
        return millis;
    }

    /** The median of each step, in milliseconds. */
    private Map<String, Double> rounds(List<Step> steps) throws IOException, InterruptedException {
        var nanos = new LinkedHashMap<String, List<Long>>();
        var left = TIME_FOR_EACH.toNanos() * steps.size();
        for (var round = 0; round < MOST_ROUNDS && left > 0; round++) {
            var directory = Files.createTempDirectory(scratch, "round-");
            Files.copy(scratch.resolve("cluster.ark"), directory.resolve("cluster.ark"));
            Files.writeString(directory.resolve("secret.txt"), "not a real password");
            Files.writeString(directory.resolve("cib.xml"), CIB);
            for (var step : steps) {
                var began = System.nanoTime();
                try {
                    step.action().run(directory);
                } catch (IOException e) {
                    System.err.println(step.label() + ": " + e.getMessage());
                    failures.add(step.label());
                }
                var took = System.nanoTime() - began;
                nanos.computeIfAbsent(step.label(), _ -> new ArrayList<>()).add(took);
                left -= took;
            }
        }
        var medians = new LinkedHashMap<String, Double>();
        nanos.forEach((label, all) -> medians.put(
                label,
                Samples.of(all.stream().mapToLong(Long::longValue).toArray()).millis(0.5)));
        medians.forEach((label, millis) -> System.err.printf(Locale.ROOT, "%,8.0f ms  %s%n", millis, label));
        return medians;
    }

    private void ark(Path directory, String... words) throws IOException, InterruptedException {
        var builder = builder(directory, launcher());
        builder.command().addAll(List.of(words));
        run(builder, "");
    }

    /** The program {@code script} gives the shell a terminal. */
    private void shell(Path directory) throws IOException, InterruptedException {
        var builder = builder(directory, "script", "-qec", "\"$LAUNCHER\"", "/dev/null");
        builder.environment().putAll(Map.of("LAUNCHER", launcher(), "TERM", "xterm"));
        run(builder, "exit\n");
    }

    private void run(ProcessBuilder builder, String input) throws IOException, InterruptedException {
        var output = scratch.resolve("output");
        var process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try (var in = process.outputWriter(StandardCharsets.UTF_8)) {
            in.write(input);
        }
        if (!USUAL_EXITS.contains(process.waitFor())) {
            throw new IOException(
                    builder.command() + " has ended with " + process.exitValue() + ": " + Files.readString(output));
        }
    }

    private String launcher() {
        return checkout.resolve("ark").toString();
    }

    /** A process that knows only this cluster and its simulated AWS, and has the scratch directory as its home. */
    private ProcessBuilder builder(Path directory, String... command) {
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        var aws = cluster.aws();
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment()
                .putAll(Map.of(
                        "ARK_SOCKET", cluster.adminSocket(HERE).toString(),
                        "ARK_JAVA_HOME", Installation.ofThisProcess().jdk().toString(),
                        "ARK_DMI_DIR", "/dev/null",
                        "AWS_ENDPOINT_URL", aws.endpoint().toString(),
                        "AWS_EC2_METADATA_SERVICE_ENDPOINT",
                                aws.imds(aws.vpc().instance(HERE)).toString(),
                        "HOME", scratch.toString(),
                        "LANG", "C.UTF-8",
                        "TZ", "UTC"));
        return builder;
    }
}

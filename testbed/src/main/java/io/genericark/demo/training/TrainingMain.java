package io.genericark.demo.training;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Resource;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.Installation;
import io.genericark.demo.cluster.Timeline;
import io.genericark.demo.cluster.Waiting;
import io.genericark.guard.GuardCommandLine;
import io.genericark.process.ClassArchives;
import io.genericark.process.ClassArchives.Role;
import io.genericark.shell.command.NodeCommandClient;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Records which classes each kind of process loads, for the class-data archives. Kit-hosts are trained by themselves; then three nodes form
 * a cluster, a script is restored, moved and failed over, and a shell queries them.
 *
 * <p>Exit code 1, with the reason, when the training fails.
 */
public final class TrainingMain {
    private static final NodeId FIRST = new NodeId("node-a");
    private static final NodeId SECOND = new NodeId("node-b");
    private static final NodeId THIRD = new NodeId("node-c");

    private static final List<Role> OWN =
            List.of(Role.KIT_HOST, Role.KIT_HOST_SMALL, Role.GUARD, Role.AGENT, Role.SHELL);
    private static final Tag SERVICE = new Tag("service");
    private static final String SHELL = "io.genericark.shell.ArkMain";
    private static final String SHELL_SCRIPT = """
            status
            status -o json
            history events
            why service
            resource list
            resource tree
            resource check service
            node list
            kit list
            simulate lose node-a
            help
            version
            resource create other --kit KIT
            resource set other failures=2
            resource delete other
            node drain node-a --plan || true
            logs
            history report
            doctor || true
            cluster export > cluster.ark
            cluster apply cluster.ark --plan
            cluster backup cluster.backup
            config check || true
            """.replace("KIT", SampleKits.EXECUTABLE);

    private static final String IN_NODE = """
            status
            status -o json
            why service
            resource list
            node list
            resource create other --kit KIT
            resource set other failures=2
            resource delete other
            node drain node-a --plan
            kit list
            logs
            history
            switchover service --to node-b --yes
            """.replace("KIT", SampleKits.EXECUTABLE);

    private TrainingMain() {}

    /** Runs once and ends the JVM. With the script {@code make-archives} as its argument, it makes all archives, too. */
    public static void main(String[] args) {
        System.exit(run(args));
    }

    private static int run(String[] args) {
        try {
            var directory = Files.createTempDirectory("ark-training-");
            try {
                train(directory);
            } finally {
                delete(directory);
            }
            return args.length == 0 ? 0 : makeArchives(args[0]);
        } catch (IOException | RuntimeException e) {
            System.err.println("the classes were not recorded: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return 1;
    }

    private static void train(Path directory) throws IOException, InterruptedException {
        var program = Installation.ofThisProcess();
        for (var role : OWN) {
            ClassList.startRecording(role, program.dist());
        }
        KitHostTraining.run(program, directory.resolve("kit-host"));
        KitHostTraining.runPrograms(program, directory.resolve("small"));
        SampleKits.writeExecutable(directory.resolve("scripts"));
        var timeline = new Timeline(System.out::println);
        try (var cluster = DemoCluster.startWithoutResources(
                List.of(FIRST, SECOND, THIRD), program.withHome(directory), timeline)) {
            restore(cluster);
            shell(program, directory, cluster.adminSocket(FIRST));
            commandsInNode(cluster.adminSocket(FIRST));
            cluster.kill(SECOND);
            Waiting.until("the service has failed over", () -> isInService(cluster, FIRST));
        }
        for (var role : OWN) {
            ClassList.write(
                    role,
                    program.dist(),
                    switch (role) {
                        case AGENT -> program.nodeClassPath();
                        case GUARD -> GuardCommandLine.classPath();
                        case KIT_HOST, KIT_HOST_SMALL, SHELL, DEMO -> program.classPath();
                    });
        }
    }

    private static int makeArchives(String script) throws IOException, InterruptedException {
        var program = Installation.ofThisProcess();
        var command = new ArrayList<>(
                List.of(script, program.dist().toString(), program.jdk().toString()));
        OWN.forEach(role -> command.add(role.word()));
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }

    private static void restore(DemoCluster cluster) {
        var create = new Command.CreateResource(Resource.of(SERVICE, SampleKits.EXECUTABLE, "", new TreeMap<>()));
        cluster.admin().bringAbout(FIRST, create, state -> state.resources().containsKey(SERVICE));
        cluster.admin()
                .bringAbout(
                        FIRST,
                        new Command.Restore(SERVICE, FIRST),
                        state -> state.placementOf(SERVICE).phase() == Phase.PLACED);
        Waiting.until("the service is in service", () -> isInService(cluster, FIRST));
    }

    private static boolean isInService(DemoCluster cluster, NodeId node) {
        return cluster.admin()
                .snapshot(node)
                .filter(reply -> reply.state().statusOf(SERVICE, node).state().inService())
                .isPresent();
    }

    private static void commandsInNode(Path socket) {
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        for (var line : IN_NODE.lines().toList()) {
            var _ = NodeCommandClient.run(
                    Console.plain(out, out, Time.SYSTEM),
                    Map.of("ARK_SOCKET", socket.toString()),
                    List.of(line.split(" ")));
        }
    }

    private static void shell(Installation program, Path directory, Path socket)
            throws IOException, InterruptedException {
        var script = Files.writeString(directory.resolve("script"), SHELL_SCRIPT);
        var options = ClassArchives.options(Role.SHELL, program.dist());
        var builder = new ProcessBuilder(program.command(options, SHELL, List.of("-f", script.toString())))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("shell.out").toFile());
        builder.environment().put("ARK_SOCKET", socket.toString());
        builder.environment().put("ARK_DMI_DIR", "/dev/null"); // so that doctor asks no metadata service
        builder.start().waitFor();
    }

    private static void delete(Path directory) throws IOException {
        try (var files = Files.walk(directory)) {
            for (var file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}

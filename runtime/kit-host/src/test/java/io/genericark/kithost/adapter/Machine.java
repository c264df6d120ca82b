package io.genericark.kithost.adapter;

import static io.genericark.testing.Prerequisites.requireFile;
import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A machine as adapters see it, in a directory: agents of the test's own or wrapped ones, and a systemctl. */
record Machine(Path directory) {

    static final Path REAL_OCF = Path.of("/usr/lib/ocf");

    private static final Map<String, String> OF_THE_GUARD = Map.of("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");

    Path ocfRoot() {
        return directory.resolve("ocf");
    }

    Path agent(String name) {
        return ocfRoot().resolve("resource.d/heartbeat").resolve(name);
    }

    Path fenceAgents() {
        return directory.resolve("sbin");
    }

    AdapterSettings settings() {
        return new AdapterSettings(
                ocfRoot(),
                directory.resolve("systemctl").toString(),
                directory.resolve("work"),
                directory.resolve("state"));
    }

    Adapters adapters() {
        return new Adapters(
                settings(),
                directory.resolve("scripts"),
                List.of(fenceAgents()),
                new Children(directory.resolve("output"), new ProcessMarker("ARK_RUN", directory.toString())));
    }

    RecoveryKit kit(String name) throws KitException, InterruptedException {
        return adapters().find(name);
    }

    /** A resource with the parameters that a kit-host would give this kit. */
    static ContractContext resource(RecoveryKit kit, String tag, Map<String, String> given) throws KitException {
        return ContractContext.of(tag, ((AdapterKit) kit).enforced(given.keySet()), given);
    }

    /** An agent of the test's own; given without its first line. */
    Machine agent(String name, String body) throws IOException {
        executable(agent(name), "#!/bin/sh\n" + body);
        return this;
    }

    /** The real agent, each of whose actions is started by these words. */
    Machine wrapped(String name, String words) throws IOException {
        return agent(
                name,
                "OCF_ROOT=%s exec %s %s/resource.d/heartbeat/%s \"$@\"\n".formatted(REAL_OCF, words, REAL_OCF, name));
    }

    /** The real agent, each of whose actions has a network of its own with nothing but loopback. */
    Machine isolated(String name) throws IOException {
        return wrapped(name, "unshare --net sh -c 'ip link set lo up && exec \"$0\" \"$@\"'");
    }

    /** The process in the first line of a pid file. */
    static ProcessHandle process(Path pidFile) throws IOException {
        return ProcessHandle.of(
                        Long.parseLong(Files.readAllLines(pidFile).getFirst().strip()))
                .orElseThrow();
    }

    /** Kills the process in the pid file, and waits for its end. */
    static void kill(Path pidFile) throws IOException {
        ProcessHandle process = process(pidFile);
        process.destroyForcibly();
        awaitEnd(process);
    }

    static void awaitEnd(ProcessHandle process) {
        await().atMost(Duration.ofMinutes(1)).until(() -> !process.isAlive());
    }

    /** Writes an executable file. */
    static void executable(Path file, String text) throws IOException {
        Files.createDirectories(file.resolveSibling("."));
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /** How a release step ended, and what it wrote. */
    record Released(int exitCode, String said) {}

    /** Does a release step as the guard does, in another environment, and gives what it wrote; it must succeed. */
    static String release(LetGoStep step) throws IOException, InterruptedException {
        Released released = tryRelease(step);
        assertThat(released.exitCode()).as("%s said %s", step, released.said()).isZero();
        return released.said();
    }

    /** Runs a release step that may fail, in the guard's environment. */
    static Released tryRelease(LetGoStep step) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(step.command()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(OF_THE_GUARD);
        Process process = builder.start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Released(process.waitFor(), said);
    }

    /** Runs a program that must succeed, and gives what it wrote. */
    static String run(String... argv) throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(List.of(argv)).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("%s said %s", List.of(argv), said).isZero();
        return said;
    }

    /** An agent of Debian's package resource-agents, which the test runs as root. */
    static void requireAgent(String name) {
        requireFile(Path.of("/usr/lib/ocf/resource.d/heartbeat", name), "resource-agents");
        requireRoot();
    }
}

package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import io.genericark.authoring.Scratch;
import io.genericark.authoring.conformance.Conformance;
import io.genericark.authoring.conformance.ContractTests;
import io.genericark.authoring.conformance.Result;
import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.authoring.conformance.Subject;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.SampleKits;
import io.genericark.kithost.child.Children;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The contract for a kit of the scripts directory, and what {@code ark kit test} finds; broken by killing its processes. Each test has a
 * directory and a port.
 */
@Tag("ci")
abstract class SampleKitContract extends RecoveryKitContract {

    private static final Map<Python, ScriptKits> SCRIPT_KITS = new HashMap<>();

    private final String tag = "contract-" + UUID.randomUUID();
    private final RecoveryKit kit;
    private final Python python;
    private final Map<String, String> parameters = new HashMap<>();
    private Path directory = Path.of("");

    /** Takes the kit of this name. */
    SampleKitContract(String name) {
        this(name, Python.SYSTEM); // it starts at once, and the kit is not in Python
    }

    /** Takes the kit of this name, run by this Python if it is in Python. */
    SampleKitContract(String name, Python python) {
        this(RunningClock.inRemoveOf(load(name, python)), python);
    }

    SampleKitContract(RecoveryKit kit, Python python) {
        this.kit = kit;
        this.python = python;
    }

    /** The kit of this name, run by this Python if it is in Python. As on a node, a load that has timed out is tried again. */
    static RecoveryKit load(String name, Python python) {
        ScriptKits scripts = SCRIPT_KITS.computeIfAbsent(python, SampleKitContract::scriptKits);
        Map<String, RecoveryKit> found = new HashMap<>();
        await().pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> {
                    List<RefusedFile> refused = new ArrayList<>();
                    scripts.load(each -> found.put(each.kit().descriptor().name(), each.kit()), refused::add);
                    assertThat(found).as("refused: %s", refused).containsKey(name);
                });
        return Objects.requireNonNull(found.get(name));
    }

    private static ScriptKits scriptKits(Python python) {
        Path output = untilTheEnd().directory();
        ProcessMarker run = new ProcessMarker("ARK_RUN", output.toString());
        return new ScriptKits(
                SampleKits.DIRECTORY, new Children(output, run), python, output.resolve("copies"), _ -> true);
    }

    /** All classes of tests use the same kits. */
    private static Scratch untilTheEnd() {
        try {
            Scratch scratch = Scratch.make();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> delete(scratch), "delete " + scratch));
            return scratch;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void delete(Scratch scratch) {
        try {
            scratch.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    final void chooseParameters(@TempDir Path given) throws Exception {
        directory = given;
        parameters.putAll(parameters(open(directory), FreePort.next()));
    }

    private static Path open(Path directory) throws IOException {
        return Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * What the kit needs, after it was put in place. Called again for a second resource.
     *
     * @param directory an empty one, that other users may enter
     * @param port a free one on loopback
     */
    abstract Map<String, String> parameters(Path directory, int port) throws Exception;

    @Override
    protected RecoveryKit kit() {
        return kit;
    }

    @Override
    protected ContractContext resource() throws Exception {
        return ContractContext.open(kit, tag, parameters);
    }

    /** The resource, with another value of one parameter. */
    final ContractContext resourceWith(String name, String value) throws Exception {
        Map<String, String> changed = new HashMap<>(parameters);
        changed.put(name, value);
        return ContractContext.open(kit, tag, changed);
    }

    @Override
    protected Optional<ContractContext> secondResource() throws Exception {
        return Optional.of(ContractContext.open(kit, tag + "-2", secondParameters()));
    }

    private Map<String, String> secondParameters() throws Exception {
        return parameters(open(Files.createDirectory(directory.resolve("second"))), FreePort.next());
    }

    /** The file with the service's process id, if its processes do not keep the environment that they were started with. */
    Optional<Path> pidFile() {
        return Optional.empty();
    }

    /** With a real kit-host and a real guard, and a second resource next to the first. */
    @Test
    @Tag("long")
    final void arkKitTestFindsNoFault(@TempDir Path work, @TempDir Path samples) throws Exception {
        Path none = directory.resolve("none");
        Optional<Path> pidFile = pidFile(); // of the first: the second has not been put in place yet
        Subject subject = new Subject(
                kit.descriptor().name(),
                "",
                new TreeMap<>(parameters),
                new TreeMap<>(secondParameters()),
                SampleKits.only(kit.descriptor().name(), samples),
                none,
                none,
                List.of(),
                pidFile,
                python);

        List<Result> results = Conformance.run(subject, ContractTests.all(), work, result -> {});

        assertThat(results).noneMatch(result -> result.verdict() == Verdict.FAIL);
        assertThat(results)
                .filteredOn(result -> result.verdict() == Verdict.SKIP)
                .extracting(Result::name)
                .isSubsetOf("dry-run", "secrets", "frozen", "timeout", "hindered", "time-to-save", "check-stopped");
    }

    @Override
    protected void breakResource() throws Exception {
        MarkedProcesses.killAll(new ProcessMarker("ARK_TAG", tag), Duration.ofSeconds(10));
    }
}

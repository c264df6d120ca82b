package io.genericark.authoring.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.authoring.Scratch;
import io.genericark.authoring.TrialRun;
import io.genericark.authoring.conformance.Conformance;
import io.genericark.authoring.conformance.ContractTest;
import io.genericark.authoring.conformance.ContractTests;
import io.genericark.authoring.conformance.Result;
import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.authoring.conformance.Subject;
import io.genericark.authoring.lint.Lint;
import io.genericark.authoring.template.KitTemplate.Names;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What `ark kit new` writes works as it is: lint finds nothing, and it keeps every promise in a real kit-host. */
@Tag("long")
class KitTemplateTest {

    private static final ApiRepository REPOSITORY = new ApiRepository(Path.of("/opt/ark & more/maven"));
    private static final Names NAMES = new Names("my-service", "0.1.0-SNAPSHOT", "0.1.0", REPOSITORY);

    @TempDir
    private Path directory;

    @Test
    void aKitInJavaScriptKeepsEveryPromise() throws Exception {
        var files = KitTemplate.JS.write(NAMES, directory);

        assertThat(files).containsExactly(directory.resolve("my-service.js"));
        assertKeepsEveryPromise();
    }

    @Test
    void aKitInPythonKeepsEveryPromiseOnTheSystemsPython() throws Exception {
        KitTemplate.PYTHON.write(NAMES, directory);

        assertKept(test(inPython(Python.SYSTEM), ContractTests.all()));
    }

    @Test
    void aKitInPythonKeepsOnGraalPyWhateverPromiseNeedsOneKitHostOnly() throws Exception {
        KitTemplate.PYTHON.write(NAMES, directory);

        assertKept(test(
                inPython(Python.GRAALPY),
                ContractTests.all().stream()
                        .filter(test ->
                                !List.of("described", "host-replaced", "let-go").contains(test.name()))
                        .toList()));
    }

    @Test
    void aKitOfExecutablesKeepsEveryPromise() throws Exception {
        var files = KitTemplate.EXECUTABLE.write(NAMES, directory);

        assertThat(files).contains(directory.resolve("my-service/restore"));
        assertKeepsEveryPromise();
    }

    @Test
    void aProjectInJavaIsBuiltKeepsItsContractAndEveryPromise() throws Exception {
        KitTemplate.JAVA.write(NAMES, directory);
        var project = new JavaProject(directory.resolve("my-service"));

        project.compile();
        assertThat(project.runContract("com.example.kit.MyServiceKitTest")).isGreaterThanOrEqualTo(7);
        var plugins = Files.createDirectories(directory.resolve("plugins"));
        project.pack(plugins.resolve("my-service-0.1.0.jar"));

        assertKept(test(
                new Subject(
                        "my-service",
                        "",
                        new TreeMap<>(),
                        new TreeMap<>(),
                        directory.resolve("no-scripts"),
                        plugins,
                        directory.resolve("secrets"),
                        List.of(),
                        Optional.empty(),
                        Python.AUTO),
                ContractTests.all()));
    }

    @ParameterizedTest
    @EnumSource(names = {"JS", "PYTHON", "EXECUTABLE"})
    void aWorkerThatSavesForSecondsLosesNothing(KitTemplate template) throws Exception {
        var scripts = directory.resolve("scripts");
        template.write(NAMES, scripts);
        var worker = Files.writeString(directory.resolve("worker"), """
                #!/bin/sh
                trap 'trap - TERM; sleep 4; touch "$0.saved"; exit' TERM
                touch "$0.up"
                while :; do sleep 0.1; done
                """);
        Files.setPosixFilePermissions(worker, PosixFilePermissions.fromString("rwx------"));
        var none = directory.resolve("none");
        var place = TrialHost.Place.of(scripts, none, none, directory.resolve("trial"), Python.SYSTEM);
        var target = new TrialRun.Target("worker", "", Map.of("program", worker.toString()));

        try (var trial = TrialRun.open(place, "my-service", _ -> {})) {
            var _ = trial.load();
            trial.killAtClose();
            var restored = trial.run(target, KitAction.RESTORE, trial.timeout(KitAction.RESTORE));
            assertThat(restored.outcome()).as(restored.reason()).isEqualTo(Outcome.OK);
            await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(directory.resolve("worker.up")));

            var removed = trial.run(target, KitAction.REMOVE, trial.timeout(KitAction.REMOVE));

            assertThat(directory.resolve("worker.saved")).exists();
            assertThat(removed.outcome()).isEqualTo(Outcome.OK);
            assertThat(removed.warning()).isEmpty();
        }
    }

    @Test
    void lintFindsNothing() throws Exception {
        for (var template : List.of(KitTemplate.JS, KitTemplate.PYTHON, KitTemplate.EXECUTABLE)) {
            template.write(new Names("in-" + template.name().toLowerCase(Locale.ROOT), "", "", REPOSITORY), directory);
        }

        var ready = Scratch.kits(directory, directory.resolve("no-plugins"), Set.of());

        assertThat(ready.refused()).isEmpty();
        assertThat(ready.kits())
                .hasSize(3)
                .allSatisfy(kit -> assertThat(
                                Lint.of(ready, Path.of(kit.source())).orElseThrow())
                        .isEmpty());
    }

    @Test
    void aProjectInJavaFindsPluginApiInTheInstallation() throws Exception {
        KitTemplate.JAVA.write(NAMES, directory);

        assertThat(directory.resolve("my-service/pom.xml"))
                .content()
                .contains("<ark.repository>file:///opt/ark%20&amp;%20more/maven</ark.repository>")
                .doesNotContain("@");
    }

    @Test
    void theVersionOfPluginApiIsThatOfTheInstallation() throws Exception {
        var repository = new ApiRepository(directory);
        assertThat(repository.version()).isEmpty();
        Files.createDirectories(directory.resolve("io/genericark/plugin-api/1.2.3"));
        assertThat(repository.version()).contains("1.2.3");
    }

    @Test
    void nothingIsOverwritten() throws Exception {
        KitTemplate.JS.write(NAMES, directory);
        var before = Files.readString(directory.resolve("my-service.js"));

        for (var template : KitTemplate.values()) {
            assertThatThrownBy(() -> template.write(NAMES, directory)).isInstanceOf(FileAlreadyExistsException.class);
        }
        assertThat(directory.resolve("my-service.js")).hasContent(before);
        assertThat(directory).isDirectoryNotContaining("glob:**my-service");
    }

    @Test
    void aNameThatNoLanguageTakesIsRefused() {
        assertThatThrownBy(() -> new Names("9 lives", "", "", REPOSITORY))
                .hasMessageContaining("letters, digits or '-'");
        assertThatThrownBy(() -> new Names("../up", "", "", REPOSITORY)).isInstanceOf(IllegalArgumentException.class);
    }

    private void assertKeepsEveryPromise() throws Exception {
        assertKept(test(inPython(Python.AUTO), ContractTests.all()));
    }

    private Subject inPython(Python python) {
        Path none = directory.resolve("none");
        return new Subject(
                "my-service",
                "",
                new TreeMap<>(),
                new TreeMap<>(),
                directory,
                none,
                none,
                List.of(),
                Optional.empty(),
                python);
    }

    private List<Result> test(Subject subject, List<ContractTest> promises) throws Exception {
        return Conformance.run(subject, promises, Files.createDirectories(directory.resolve(".work")), result -> {});
    }

    /** Asserts that no test has failed, and that only those of abilities which these kits lack were skipped. */
    private static void assertKept(List<Result> results) {
        assertThat(results).noneMatch(result -> result.verdict() == Verdict.FAIL);
        assertThat(results)
                .filteredOn(result -> result.verdict() == Verdict.SKIP)
                .extracting(Result::name)
                .isSubsetOf("dry-run", "secrets", "frozen", "timeout", "hindered", "time-to-save");
    }
}

package io.genericark.authoring.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.FreePort;
import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.KitJar;
import io.genericark.kithost.SampleKits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses real kit-hosts: the samples keep every promise, and a kit that breaks one gets a report that names it. */
@Tag("long")
class ConformanceTest {

    @TempDir
    private Path directory;

    @Test
    void aServiceThatAnswersNoMoreIsNoticedByTheSampleOfExecutables() throws Exception {
        var subject = sample("http-echo", Map.of("port", Integer.toString(FreePort.next())), Map.of());

        var results = run(subject, only("frozen"));

        assertThat(results).singleElement().satisfies(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.PASS);
            assertThat(result.text()).startsWith("quickCheck returned UNANSWERED");
        });
    }

    @Test
    void aCheckThatIsUnknownForAFrozenServiceDoesNotPass() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("blind.js"), """
            export function restore(ctx) { ctx.spawn(['sleep', 600]); }
            export function remove(ctx) { ctx.processes({ tag: ctx.tag }).forEach((each) => ctx.kill(each.pid, 'KILL')); }
            export function quickCheck(ctx) { throw new Error('no eyes'); }
            """);

        var results = run(Subject.of("blind", Map.of(), scripts, directory), only("frozen"));

        assertThat(failed(results)).containsExactly("frozen");
        assertThat(failure(results, "frozen").text()).contains("UNKNOWN", "moves nothing");
    }

    @Test
    void twoResourcesOfOneKitMayWriteToTheSameLog() throws Exception {
        var first = FreePort.next();
        var second = FreePort.next();

        var results = run(
                sample("http-service", served(first), Map.of("command", command(second), "url", url(second))),
                only("side-by-side"));

        assertThat(results)
                .singleElement()
                .satisfies(
                        result -> assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.PASS));
    }

    @Test
    void theGuardFindsTheProcessesOfAJarOnlyIfTheContextHasMarkedThem() throws Exception {
        var plugins = directory.resolve("plugins");
        KitJar.build(plugins.resolve("sleeper.jar"), directory, "Sleeper", """
            import io.genericark.api.*;
            import java.util.*;
            public class Sleeper implements RecoveryKit {
                public KitDescriptor descriptor() {
                    var marked = ParameterSpec.required("marked", ParameterType.FLAG, "how it starts");
                    return new KitDescriptor("sleeper", "1", "sleeps", List.of(marked), ActionTimeouts.DEFAULT);
                }
                public void restore(KitContext ctx) {
                    var command = List.of("sleep", "600");
                    try {
                        (ctx.parameters().flag("marked") ? ctx.processBuilder(command) : new ProcessBuilder(command)).start();
                    } catch (java.io.IOException e) { throw new IllegalStateException(e); }
                }
                public void remove(KitContext ctx) { throw new IllegalStateException("it is frozen"); }
                public Health quickCheck(KitContext ctx) { return Health.unknown("no eyes"); }
                public void recover(KitContext ctx) {}
            }
            """, "Sleeper\n");

        var plain = run(
                Subject.of("sleeper", Map.of("marked", "false"), directory.resolve("none"), plugins), only("let-go"));
        var marked = run(
                Subject.of("sleeper", Map.of("marked", "true"), directory.resolve("none"), plugins), only("let-go"));

        assertThat(failed(plain)).containsExactly("let-go");
        assertThat(plain.getFirst().text()).contains("sleep (", "ARK_TAG");
        assertThat(plain.getFirst().next()).contains("ctx.processBuilder");
        assertThat(marked).extracting(Result::verdict).as("%s", marked).containsExactly(Verdict.PASS);
    }

    private Map<String, String> served(int port) {
        return Map.of(
                "command",
                command(port),
                "url",
                url(port),
                "log",
                directory.resolve("service.log").toString());
    }

    private static String command(int port) {
        return "exec python3 -m http.server --bind 127.0.0.1 " + port;
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port + "/";
    }

    @Test
    void theSampleForLifeKeeperKeepsEveryPromise() throws Exception {
        var subject = sample(
                "lifekeeper-sample",
                Map.of("info", Integer.toString(FreePort.next())),
                Map.of("info", Integer.toString(FreePort.next())));

        var results = run(subject, ContractTests.all());

        assertThat(failed(results)).as("%s", results).isEmpty();
        assertThat(results)
                .filteredOn(result -> result.name().equals("side-by-side"))
                .extracting(Result::verdict)
                .containsExactly(Verdict.PASS);
    }

    @Test
    void aPidFileThatTwoResourcesShareIsFound() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("shared.js"), """
            export const kit = { parameters: { port: { type: 'integer', default: 8080 } } };
            const file = '%s';
            const running = (ctx) => ctx.processes({ pidFile: file });
            export function restore(ctx) {
              ctx.writeFile(file, ctx.exec(['sh', '-c', 'sleep 600 >/dev/null 2>&1 & echo $!']).stdout);
            }
            export function remove(ctx) {
              running(ctx).forEach(({ pid }) => ctx.kill(pid, 'KILL'));
              ctx.removeFile(file);
            }
            export function quickCheck(ctx) { return running(ctx).length > 0; }
            """.formatted(directory.resolve("pid")));

        assertThat(run(Subject.of("shared", Map.of(), scripts, directory), only("side-by-side")))
                .singleElement()
                .satisfies(result -> {
                    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
                    assertThat(result.text())
                            .startsWith("when the second resource was removed, quickCheck of the first one returned");
                    assertThat(result.next()).contains("ARK_TAG");
                });
    }

    @Test
    void aServerThatEndsWithTheResourceThatStartedItIsFound() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("shared.js"), """
            export const kit = { parameters: { port: { type: 'integer', default: 8080 } } };
            const file = '%s';
            const running = (ctx) => ctx.processes({ pidFile: file });
            export function restore(ctx) {
              if (running(ctx).length > 0) return;
              ctx.writeFile(file, ctx.exec(['sh', '-c', 'sleep 600 >/dev/null 2>&1 & echo $!']).stdout);
            }
            export function remove(ctx) { ctx.processes({ tag: ctx.tag }).forEach(({ pid }) => ctx.kill(pid, 'KILL')); }
            export function quickCheck(ctx) { return running(ctx).length > 0; }
            """.formatted(directory.resolve("pid")));

        assertThat(run(Subject.of("shared", Map.of(), scripts, directory), only("side-by-side")))
                .singleElement()
                .satisfies(result -> {
                    assertThat(result.verdict()).isEqualTo(Verdict.FAIL);
                    assertThat(result.text())
                            .startsWith("when the first resource was removed, quickCheck of the second one returned");
                    assertThat(result.next()).contains("shared: true");
                });
    }

    @Test
    void aRepeatedRestoreThatInterruptsTheServiceIsSaidToDoSo() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("restarts.js"), """
            export function restore(ctx) { remove(ctx); ctx.exec(['sh', '-c', 'sleep 600 >/dev/null 2>&1 &']); }
            export function remove(ctx) { ctx.processes({ tag: ctx.tag }).forEach(({ pid }) => ctx.kill(pid, 'KILL')); }
            export function quickCheck(ctx) { return ctx.processes({ tag: ctx.tag }).length > 0; }
            """);

        assertThat(run(Subject.of("restarts", Map.of(), scripts, directory), only("restore-twice")))
                .singleElement()
                .satisfies(result -> {
                    assertThat(result.verdict()).isEqualTo(Verdict.PASS);
                    assertThat(result.text()).startsWith("it restarted the service, which interrupts clients");
                });
    }

    @Test
    void aHelperOfTheStartMayEndWhenTheKitHostIsReplaced() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("helped.js"), """
            const running = (ctx) => ctx.processes({ tag: ctx.tag }).filter(({ command }) => command.startsWith('sleep'));
            const START = 'sleep 600 & setsid tail -s 0.01 --pid=$PPID -f /dev/null &';
            export function restore(ctx) { ctx.exec(['sh', '-c', `exec >/dev/null 2>&1; ${START}`]); }
            export function remove(ctx) { ctx.processes({ tag: ctx.tag }).forEach(({ pid }) => ctx.kill(pid, 'KILL')); }
            export function quickCheck(ctx) { return running(ctx).length > 0; }
            """);

        assertThat(run(Subject.of("helped", Map.of(), scripts, directory), only("host-replaced")))
                .singleElement()
                .satisfies(
                        result -> assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.PASS));
    }

    /** One kit with many faults; each costs exactly the promise that it breaks. */
    @Test
    void eachBrokenPromiseIsNamedWithWhatWasSeenAndWhatToDo() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("faulty.js"), """
            export const kit = { version: '1', parameters: {
              flag: { type: 'text', default: '%s', help: 'the file that is in service while it is there' },
              password: { type: 'text' } } };
            const up = (ctx) => ctx.readFile(ctx.param('flag')) !== null;
            export function restore(ctx) {
              if (up(ctx)) throw new Error('it is there already');
              if (ctx.parameters.password) ctx.log.info('with', ctx.parameters.password);
              ctx.writeFile(ctx.param('flag'), 'up');
            }
            export function remove(ctx) { if (!ctx.removeFile(ctx.param('flag'))) throw new Error('it is not there'); }
            export function quickCheck(ctx) { return up(ctx); }
            export function recover(ctx) {}
            """.formatted(directory.resolve("flag")));

        var results = run(Subject.of("faulty", Map.of(), scripts, directory), ContractTests.all());

        assertThat(failed(results))
                .contains("described", "remove-unknown", "restore-twice", "remove-twice")
                .doesNotContain(
                        "let-go", "bad-parameters", "check-stopped", "restore", "restore-again", "nothing-left");
        assertThat(failure(results, "described").text()).contains("summary");
        assertThat(failure(results, "restore-twice").text()).contains("it is there already");

        assertThat(failed(results))
                .as("the log masks the password, and the request of the forced stop is ark's own file")
                .doesNotContain("secrets");
    }

    @Test
    void aPasswordInTheArgumentsOfAProgramIsFound() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("leaky.js"), """
            export const kit = { type: 'external', parameters: { password: { type: 'text' } } };
            export function restore(ctx) {
              if (ctx.parameters.password) ctx.exec(['sh', '-c', 'sleep 2; true', ctx.parameters.password]);
            }
            export function remove() {}
            """);

        var results = run(Subject.of("leaky", Map.of(), scripts, directory), ContractTests.all());

        assertThat(failure(results, "secrets").text()).contains("password", "argument");
    }

    @Test
    void aCommandCanBreakWhatNoProcessStandsFor() throws Exception {
        var flag = directory.resolve("flag");
        var scripts = fileKit(flag, "export function recover(ctx) { restore(ctx); }");
        var subject = Subject.of("file", Map.of(), scripts, directory);

        assertThat(run(subject, only("killed"))).singleElement().satisfies(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.SKIP);
            assertThat(result.text()).contains("--break");
        });
        assertThat(run(broken(subject, "/bin/rm", flag.toString()), only("killed")))
                .singleElement()
                .satisfies(result -> assertThat(result.verdict()).isEqualTo(Verdict.PASS));
    }

    @Test
    void aRecoverThatDoesNothingIsFound() throws Exception {
        var flag = directory.resolve("flag");
        var scripts = fileKit(flag, "export function recover(ctx) {}");

        assertThat(run(
                        broken(Subject.of("file", Map.of(), scripts, directory), "/bin/rm", flag.toString()),
                        only("killed")))
                .singleElement()
                .satisfies(result -> assertThat(result.text()).contains("after recover quickCheck returned FAILED"));
    }

    @Test
    void aKitThatCannotBeLoadedIsNamedWithTheReason() throws Exception {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("half.js"), "export function restore(ctx) {}");

        assertThatThrownBy(() -> run(Subject.of("half.js", Map.of(), scripts, directory), ContractTests.all()))
                .isInstanceOf(Conformance.Unusable.class)
                .hasMessageContaining("remove is missing");
        assertThatThrownBy(() -> run(Subject.of("none", Map.of(), scripts, directory), ContractTests.all()))
                .isInstanceOf(Conformance.Unusable.class)
                .hasMessageContaining("there is no kit none");
    }

    @Test
    void aCheckThatRepeatsWhatOnlyARestoreNeedsIsFound() throws Exception {
        var needed = Files.createFile(directory.resolve("needed"));
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("choosy.js"), """
            let up = '%s', needed = '%s';
            export function restore(ctx) { ctx.writeFile(up, ctx.readFile(needed)); }
            export function remove(ctx) { ctx.removeFile(up); }
            export function quickCheck(ctx) { return ctx.exists(up) && ctx.exists(needed); }
            """.formatted(directory.resolve("flag"), needed));
        var subject = new Subject(
                "choosy",
                "",
                new TreeMap<>(),
                new TreeMap<>(),
                scripts,
                directory,
                directory.resolve("no-secrets"),
                List.of(),
                Optional.empty(),
                Python.SYSTEM,
                List.of("/bin/rm", needed.toString()));

        assertThat(run(subject, only("hindered")))
                .singleElement()
                .satisfies(result ->
                        assertThat(result.text()).startsWith("the service works, but quickCheck returned FAILED"));
    }

    private Path fileKit(Path flag, String more) throws IOException {
        var scripts = Files.createDirectories(directory.resolve("scripts"));
        Files.writeString(scripts.resolve("file.js"), """
            const file = '%s';
            export function restore(ctx) { ctx.gate(); ctx.writeFile(file, 'up'); }
            export function remove(ctx) { ctx.removeFile(file); }
            export function quickCheck(ctx) { return ctx.readFile(file) !== null; }
            %s
            """.formatted(flag, more));
        return scripts;
    }

    private Subject sample(String kit, Map<String, String> parameters, Map<String, String> second) throws IOException {
        return new Subject(
                kit,
                "",
                new TreeMap<>(parameters),
                new TreeMap<>(second),
                SampleKits.only(kit, directory),
                directory,
                directory.resolve("no-secrets"),
                List.of(),
                Optional.empty(),
                Python.AUTO);
    }

    private static Subject broken(Subject subject, String... command) {
        return new Subject(
                subject.kit(),
                "",
                subject.parameters(),
                subject.second(),
                subject.scripts(),
                subject.plugins(),
                subject.secrets(),
                List.of(command),
                subject.pidFile(),
                subject.python());
    }

    private static List<ContractTest> only(String... names) {
        return ContractTests.all().stream()
                .filter(test -> List.of(names).contains(test.name()))
                .toList();
    }

    private List<Result> run(Subject subject, List<ContractTest> promises) throws Exception {
        var heard = new ArrayList<Result>();
        var work = Files.createTempDirectory(directory, "work");
        var results = Conformance.run(subject, promises, work, heard::add);
        assertThat(heard).isEqualTo(results);
        assertThat(results).hasSameSizeAs(promises);
        return results;
    }

    private static List<String> failed(List<Result> results) {
        return results.stream()
                .filter(result -> result.verdict() == Verdict.FAIL)
                .map(Result::name)
                .toList();
    }

    private static Result failure(List<Result> results, String name) {
        return results.stream()
                .filter(result -> result.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}

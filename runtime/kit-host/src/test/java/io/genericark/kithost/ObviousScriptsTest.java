package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.FreePort;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Kits as they come to mind first, in a real kit-host with the sandboxed Python. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ObviousScriptsTest {
    private static final String JS = """
            export const kit = { %s parameters: { code: {} } };
            export const remove = () => {};
            export function restore(ctx) { quickCheck(ctx); }
            export function quickCheck(ctx) { return eval(ctx.param('code')); }
            """;
    private static final String PYTHON = """
            import os%s
            kit = {%s 'parameters': {'code': {}}}
            def remove(ctx): pass
            def restore(ctx): quick_check(ctx)
            def quick_check(ctx):
                global glob, pathlib, shutil, socket, subprocess
                import glob, pathlib, shutil, socket, subprocess
                return eval(ctx.param('code'))
            def quietly(function):
                try: return function()
                except Exception: return False
            """;

    private Path directory;
    private HostUnderTest host;
    private ServerSocket silent;
    private long traced = 1_000_000;

    @BeforeAll
    void startHost(@TempDir Path given) throws IOException {
        directory = given;
        var scripts = new ScriptFiles(directory);
        scripts.file("local.js", JS.formatted(""));
        scripts.file("remote.js", JS.formatted("remote: true,"));
        scripts.file("sandboxed.py", PYTHON.formatted("", ""));
        scripts.file("system.py", PYTHON.formatted(", sqlite3, urllib.request", "'python': 'system',"));
        scripts.file("undeclared.py", "import no_such_package\n");
        scripts.file("template.txt", "from the scripts directory");
        scripts.restoring("printing", "echo to out; echo to err >&2").executable("printing", "quickCheck", "echo same");
        scripts.restoring("hanging", "echo before the hang; sleep 600");
        silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        host = new HostUnderTest(directory, directory.resolve("scripts"), Python.GRAALPY);
        await().atMost(Duration.ofMinutes(10)).until(() -> host.latest().kits().size() == 6);
    }

    @AfterAll
    void endHost() throws IOException {
        host.close();
        silent.close();
    }

    private FromHost.Finished run(String kit, KitAction action, String code) {
        var filled = code.replace("CLOSED", Integer.toString(FreePort.next()))
                .replace("SILENT", Integer.toString(silent.getLocalPort()));
        return host.run(kit, action, kit, Map.of("code", filled), 1, 170_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            local     | ctx.http('http://127.0.0.1:CLOSED/').status === 200                          | FAILED
            local     | ctx.http('http://127.0.0.1:SILENT/', { timeout: 300 }).status === 200        | UNANSWERED
            local     | ctx.waitUntil(() => ctx.http('http://127.0.0.1:CLOSED/'), { timeout: 200 })  | FAILED
            local     | ctx.htp('a mistake')                                                         | UNKNOWN
            remote    | ctx.http('http://127.0.0.1:CLOSED/').status === 200                          | UNKNOWN
            remote    | ctx.http('http://127.0.0.1:SILENT/', { timeout: 300 }).status === 200        | UNKNOWN
            sandboxed | ctx.http('http://127.0.0.1:CLOSED/').status == 200                           | FAILED
            sandboxed | ctx.http('http://127.0.0.1:SILENT/', timeout=300).status == 200              | UNANSWERED
            system    | bool(socket.create_connection(('127.0.0.1', CLOSED)))                        | FAILED
            system    | urllib.request.build_opener(urllib.request.ProxyHandler({})).open('http://127.0.0.1:CLOSED/') | FAILED
            system    | socket.create_connection(('127.0.0.1', SILENT), 0.3).recv(1)                 | UNANSWERED
            system    | open('/no/such/file')                                                        | UNKNOWN
            system    | os.path.exists('/etc') and subprocess.run(['true']).returncode == 0          | HEALTHY
            sandboxed | (pathlib.Path(__file__).resolve().parent / 'template.txt').read_text() != '' | HEALTHY
            sandboxed | not os.path.exists(os.path.dirname(__file__) + '/missing')                   | HEALTHY
            sandboxed | bool(__import__('traceback').format_stack() and __import__('logging'))       | HEALTHY
            """)
    void whatACheckThrowsMeansWhatItSaysAboutTheService(String kit, String code, Outcome outcome) {
        var finished = run(kit, KitAction.QUICK_CHECK, code);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(outcome);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "os.path.exists('/etc/hosts')",
                "os.path.isdir('/etc')",
                "pathlib.Path('/etc/hosts').exists()",
                "glob.glob('/etc/*')",
                "list(os.walk('/etc'))",
                "shutil.which('sh')",
                "quietly(lambda: open('/etc/hosts'))",
                "quietly(lambda: open(__file__, 'w'))",
                "quietly(lambda: socket.create_connection(('127.0.0.1', CLOSED)))",
                "quietly(socket.socket)",
                "quietly(lambda: os.system('true'))",
                "quietly(lambda: subprocess.run(['true']))",
                "quietly(lambda: os.kill(os.getpid(), 0))",
                "__import__('threading').Thread(target=print).start()"
            })
    void theSandboxNeverAnswersFalselyAndSaysWhatToAdd(String code) {
        var finished = run("sandboxed", KitAction.QUICK_CHECK, code);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.UNKNOWN);
        assertThat(finished.reason())
                .contains("the sandbox", "at sandboxed.py:", Python.DECLARE_SYSTEM)
                .doesNotContain("java.", "com.oracle", "Exception", "Context.Builder");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "__import__('posix').system('true') == 0",
                "bool(__import__('_io').open('/etc/hosts').read())",
                "bool(socket.socket.__mro__[2]())"
            })
    void theSandboxHoldsWithoutItsExplanationsAndNamesNoJavaClass(String code) {
        var finished = run("sandboxed", KitAction.QUICK_CHECK, code);

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.UNKNOWN);
        assertThat(finished.reason()).doesNotContain("java.", "com.oracle", "Exception", "Context.Builder", "returned");
    }

    @Test
    void aNameThatAStandardModuleLacksInTheSandboxSaysWhatToAdd() {
        assertThat(run("sandboxed", KitAction.QUICK_CHECK, "socket.socket(socket.AF_UNIX)")
                        .reason())
                .contains("AF_UNIX", Python.DECLARE_SYSTEM);
        assertThat(run("sandboxed", KitAction.QUICK_CHECK, "'text'.size").reason())
                .contains("size")
                .doesNotContain(Python.DECLARE_SYSTEM);
    }

    @Test
    void aPackageThatTheSandboxLacksSaysWhatToAdd() {
        await().atMost(Duration.ofMinutes(5))
                .untilAsserted(() -> assertThat(host.latest().refused())
                        .singleElement()
                        .satisfies(
                                file -> assertThat(file.reason()).contains("no_such_package", Python.DECLARE_SYSTEM)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            local     | ctx.spawn(['sleep', 600])
            sandboxed | ctx.spawn(['sleep', 600])
            system    | subprocess.Popen(['sleep', '600'])
            """)
    void aDaemonOutlivesItsRestoreWithTheMarkOfTheGuardAndNotItsRemove(String kit, String code) {
        var restored = run(kit, KitAction.RESTORE, code);

        assertThat(restored.outcome()).as(restored.reason()).isEqualTo(Outcome.OK);
        assertThat(host.processesOf(kit)).hasSize(1);
        assertThat(run(kit, KitAction.REMOVE, "").leftovers()).hasSize(1);
        assertThat(host.processesOf(kit)).isEmpty();
    }

    @Test
    void aDaemonThatCannotStartSaysWhy() {
        assertThat(run("local", KitAction.RESTORE, "ctx.spawn(['no-such-daemon'])")
                        .reason())
                .contains("cannot start no-such-daemon: there is no such executable file");
        var untilItEnds = "; ctx.waitUntil(() => ctx.processes({ tag: ctx.tag }).length === 0)";
        run("local", KitAction.RESTORE, "ctx.spawn(['sh', '-c', 'echo port in use >&2'])" + untilItEnds);
        assertThat(logOf("local")).contains("port in use");

        var log = directory.resolve("daemon.log");
        run("local", KitAction.RESTORE, "ctx.spawn(['echo', 'up'], { log: '" + log + "' })" + untilItEnds);
        assertThat(log).hasContent("up");
    }

    @Test
    void whatExecutablesPrintIsLoggedAndTheSameOutputOfACheckOnce() {
        for (var action : List.of(KitAction.RESTORE, KitAction.QUICK_CHECK, KitAction.QUICK_CHECK)) {
            host.run("printing", action, "printing");
        }

        assertThat(logOf("printing")).containsExactly("to out", "to err", "same");
    }

    @Test
    void whatAnExecutablePrintedBeforeItWasStoppedIsLogged() {
        var id = host.start("hanging", KitAction.RESTORE, "hanging", Map.of(), 1, 170_000);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> directory
                                .resolve("work/output/hanging.restore.out")
                                .toFile()
                                .length()
                        > 0);
        host.client.cancel(id);

        assertThat(host.answer(id).outcome()).isEqualTo(Outcome.CANCELLED);
        assertThat(logOf("hanging")).containsExactly("before the hang");
    }

    @ParameterizedTest
    @CsvSource({
        "local, at restore (local.js:3)",
        "sandboxed, at restore (sandboxed.py:4)",
        "system, at restore (system.py:4)"
    })
    void aTracedActionLogsItsCallsAndTheCallStackOfItsError(String kit, String caller) {
        var id = ++traced;
        var code = Map.of("code", "ctx.exec(['false']).ok.no.such");
        host.client.start(
                new ActionRequest(id, "traced-" + kit, "", kit, KitAction.RESTORE, code, 1, 7, 170_000).withTrace());
        await().atMost(Duration.ofMinutes(3)).until(() -> host.order.contains(id));

        assertThat(logOf("traced-" + kit))
                .anyMatch(line -> line.matches("ctx\\.exec\\(.*\"false\".*\\) = .*\"exitCode\":1.*\\[\\d+ ms]"))
                .endsWith(caller);
        assertThat(logOf(kit)).noneMatch(line -> line.startsWith("ctx.") || line.startsWith("at "));
    }

    private List<String> logOf(String tag) {
        return host.log.stream()
                .filter(line -> line.tag().equals(tag))
                .map(FromHost.LogLine::text)
                .toList();
    }
}

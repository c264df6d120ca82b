package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import io.genericark.api.KitException;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.script.PolyglotEngine.Language;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.graalvm.polyglot.Context;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ScriptEnginesTest {
    private static final Duration PATIENCE = Duration.ofMinutes(4);

    @TempDir
    private Path directory;

    @Test
    void anEngineStopsOnlyAfterAWholeRoundWithoutUse() {
        var engine = new SharedEngine("js");
        var use = engine.use();
        var context = engine.open(Context.newBuilder("js"));

        assertThat(List.of(engine.stopIfIdle(), engine.stopIfIdle())).containsOnly(false);
        assertThat(context.eval("js", "6 * 7").asInt()).isEqualTo(42);

        use.close();
        assertThat(List.of(engine.stopIfIdle(), engine.stopIfIdle(), engine.stopIfIdle()))
                .containsExactly(false, true, false);
        assertThatRuntimeException().isThrownBy(() -> context.eval("js", "6 * 7"));
        assertThat(engine.openContexts()).isZero();
    }

    @Test
    void everyCallOfJavaScriptClosesItsContext() throws KitException {
        var shared = ScriptEngines.of(Language.JAVASCRIPT);
        var engine = new PolyglotEngine(Language.JAVASCRIPT);
        var before = shared.openContexts();

        for (var call = 0; call < 100; call++) {
            engine.runOnce(OutputStream.nullOutputStream(), new Jail(), _ -> true, PolyglotEngine.Limits.LOADING);
        }

        assertThat(shared.openContexts()).isLessThanOrEqualTo(before);
    }

    @Test
    void aPythonFileThatIsReplacedRefusedOrDeletedLeavesNoContextOpen() throws Exception {
        await().atMost(PATIENCE).until(() -> {
            ScriptEngines.stopIdle(List.of());
            return PythonContexts.SHARED.openContexts() == 0;
        });
        var scripts = Files.createDirectory(directory.resolve("scripts"));
        var kits = new ScriptKits(scripts, children(), Python.GRAALPY, directory.resolve("work"), _ -> true);
        var file = scripts.resolve("report.py");
        var text = "import threading\ndef restore(ctx): pass\ndef remove(ctx): pass\n";

        Files.writeString(file, text);
        assertThat(refusedBy(kits)).isEmpty();
        var replaced =
                (FunctionKit) kits.installed("report").orElseThrow().kit().orElseThrow();
        Files.writeString(file, text + "# edited\n");
        assertThat(refusedBy(kits)).isEmpty();
        replaced.warmUp(); // an action may still have it
        awaitContextsOfFiles(1);

        Files.writeString(file, "def restore(ctx): pass\n");
        assertThat(refusedBy(kits)).hasSize(1);
        awaitContextsOfFiles(1);

        var copies =
                new KeptKits(directory.resolve("kept"), children(), Python.GRAALPY, PluginDirectories.only(directory));
        var _ = copies.keep("report", "report", kits.installed("report").orElseThrow())
                .kit();
        awaitContextsOfFiles(2);
        copies.forget("report");
        awaitContextsOfFiles(1);

        Files.delete(file);
        assertThat(refusedBy(kits)).isEmpty();
        awaitContextsOfFiles(0);
    }

    /** Loads until nothing is left to retry. */
    private static List<RefusedFile> refusedBy(ScriptKits kits) {
        var refused = new ArrayList<RefusedFile>();
        await().atMost(PATIENCE).until(() -> {
            refused.clear();
            kits.load(_ -> {}, refused::add);
            return refused.stream().noneMatch(RefusedFile::willBeRetried);
        });
        return refused;
    }

    /** Waits until the files have this many open contexts, not counting the spare one. */
    private static void awaitContextsOfFiles(int expected) {
        await().atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () -> assertThat(PythonContexts.SHARED.openContexts()).isEqualTo(expected + 1));
    }

    private Children children() {
        return new Children(directory.resolve("output"), new ProcessMarker("ARK_TEST", directory.toString()));
    }

    @Test
    void javaScriptStopsWhenNoKitNeedsItAndStartsAgain() throws IOException, KitException {
        var path =
                Files.writeString(directory.resolve("web.js"), "export const restore = () => {}, remove = () => {};");

        assertStopsAndStartsAgain(new JavaScriptFile(path, directory), "js");
    }

    @Test
    void pythonStopsWhenNoKitNeedsItAndStartsAgain() throws IOException, KitException {
        var path = Files.writeString(directory.resolve("web.py"), "def restore(ctx): pass\ndef remove(ctx): pass\n");

        assertStopsAndStartsAgain(new GraalPythonFile(path, directory), "python");
    }

    private void assertStopsAndStartsAgain(ScriptFile file, String language) throws IOException, KitException {
        var kit = FunctionKit.load(file, "web", directory, children()).orElseThrow();
        var description = file.describe();
        for (var round = 0; round < 3; round++) {
            assertThat(ScriptEngines.stopIdle(List.of(kit))).doesNotContain(language);
        }

        await().atMost(PATIENCE).until(() -> ScriptEngines.stopIdle(List.of()).contains(language));

        assertThat(file.describe()).isEqualTo(description);
    }
}

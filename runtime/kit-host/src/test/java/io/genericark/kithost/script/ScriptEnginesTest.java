package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.awaitility.Awaitility.await;

import io.genericark.api.KitException;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.graalvm.polyglot.Context;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class ScriptEnginesTest {
    @TempDir
    private Path directory;

    @Test
    void anEngineStopsOnlyAfterAWholeRoundWithoutUse() {
        var engine = new SharedEngine("js");
        var use = engine.use();
        var context = Context.newBuilder("js").engine(engine.started()).build();

        assertThat(List.of(engine.stopIfIdle(), engine.stopIfIdle())).containsOnly(false);
        assertThat(context.eval("js", "6 * 7").asInt()).isEqualTo(42);

        use.close();
        assertThat(List.of(engine.stopIfIdle(), engine.stopIfIdle(), engine.stopIfIdle()))
                .containsExactly(false, true, false);
        assertThatRuntimeException().isThrownBy(() -> context.eval("js", "6 * 7"));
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

        assertStopsAndStartsAgain(new GraalPythonFile(path, directory, new PythonContexts()), "python");
    }

    private void assertStopsAndStartsAgain(ScriptFile file, String language) throws IOException, KitException {
        var children = new Children(directory.resolve("output"), new ProcessMarker("ARK_TEST", directory.toString()));
        var kit = FunctionKit.load(file, "web", directory, children).orElseThrow();
        var description = file.describe();
        for (var round = 0; round < 3; round++) {
            assertThat(ScriptEngines.stopIdle(List.of(kit))).doesNotContain(language);
        }

        await().atMost(Duration.ofMinutes(4))
                .until(() -> ScriptEngines.stopIdle(List.of()).contains(language));

        assertThat(file.describe()).isEqualTo(description);
    }
}

package io.genericark.authoring.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.KitTypes;
import io.genericark.kithost.SampleKits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What lint finds in the text of a kit and its helpers, without a kit-host. */
class ScriptMistakesTest {
    private static final KitTypes TYPES = new KitTypes(SampleKits.DIRECTORY.resolve("types"));

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            js | function start(ctx) {¶  ctx.spwan(['x']);¶}             | 2 ERROR ctx has no spwan. Next: write ctx.spawn
            js | const f = (ctx) => ctx.read_file('/x')                  | 1 ERROR ctx has no read_file. Next: write ctx.readFile
            js | const f = (ctx) => ctx.log.eror('x')                    | 1 ERROR ctx.log has no eror. Next: write ctx.log.error
            py | def f(ctx):¶    return f'{ctx.paramters}'               | 2 ERROR ctx has no paramters. Next: write ctx.parameters
            py | def f(ctx): ctx.waitUntil(g)                            | 1 ERROR ctx has no waitUntil. Next: write ctx.wait_until
            py | def remove(ctx):¶    ctx.log.debug('x')                 | 2 ERROR ctx.log has no debug. Next: use one of error, info, warn
            js | const f = (ctx) => `/run/${ctx.paramters.x}`            | 1 WARNING ctx has no paramters. Next: write ctx.parameters
            js | export function restore(c) { c.spwan(['x']); }          | 1 WARNING c has no spwan. Next: write c.spawn
            js | function f(ctx) { if (ctx.spawns) ctx.spawns(); }       | 1 WARNING ctx has no spawns. Next: write ctx.spawn
            js | function restore(ctx) { try { ctx.log.debug(); } catch {} } | 1 WARNING ctx.log has no debug. Next: use one of error, info, warn
            js | function restore(ctx) { ctx.later?.(); }                |
            js | const f = (ctx) => g({ ...ctx, extra() {} }); const g = (ctx) => ctx.extra() |
            js | function restore(ctx) { ctx.log.info('ctx.spwan()'); } // ctx.spwan() |
            py | def restore(ctx):¶    if hasattr(ctx, 'later'): ctx.later() |
            py | def f():¶    ctx = make()¶    return ctx.wrap_socket(s) |
            py | def f(ctx): ctx.http(url, timeout=5)                    | 1 WARNING timeout=5 means 5 milliseconds. Next: for 5 seconds, write '5s'
            js | const f = (ctx) => ctx.exec(['a', g()], {¶ timeout: 30 }) | 2 WARNING timeout: 30 means 30 milliseconds. Next: for 30 seconds, write '30s'
            py | def f(ctx): ctx.sleep(0.5)                              | 1 WARNING 0.5 in ctx.sleep means 0.5 milliseconds. Next: for 0.5 seconds, write 500
            py | def f(ctx): ctx.tcp_connect(host(a, b), 80, 1)          | 1 WARNING 1 in ctx.tcp_connect means 1 millisecond. Next: for 1 second, write '1s'
            py | def f(ctx): ctx.wait_until(lambda: get(url, timeout=2), timeout=5 * 1000, interval=50) |
            py | async def f(ctx): ctx.http(url, timeout='5s'); ctx.sleep(timedelta(seconds=2)) |
            """)
    void onlyALineThatMustThrowIsAnError(String language, String code, String expected) throws IOException {
        Path kit = Files.writeString(directory.resolve("web." + language), code.replace('¶', '\n'));

        assertThat(Lint.ofFiles(kit, TYPES).stream()
                        .map(finding -> finding.line() + " " + finding.severity() + " "
                                + finding.diagnostic().sentence())
                        .collect(Collectors.joining("\n")))
                .isEqualTo(expected == null ? "" : expected);
        assertThat(Lint.isCertainToFail(kit, TYPES)).isEqualTo(expected != null && expected.contains("ERROR"));
    }

    @Test
    void theHelpersThatAKitImportsAreReadAndNoOthers() throws IOException {
        Path kit = Files.writeString(directory.resolve("web.js"), "import { start } from './start.js';");
        Files.writeString(directory.resolve("start.js"), """
                export function quick_check() {}
                export const start = (ctx) => ctx.spwan(['x']);
                const fs = require('fs');
                """);
        Files.writeString(directory.resolve("unused.js"), "export const stop = (ctx) => ctx.kil(1);");

        assertThat(Lint.ofFiles(kit, TYPES))
                .map(finding -> directory.relativize(Path.of(finding.file())) + ":" + finding.line())
                .containsExactly("start.js:2", "start.js:3");
    }

    @Test
    void anErrorThatAWorkingKitMayHaveIsNoCertainFailure() throws IOException {
        Path kit = Files.writeString(directory.resolve("web.js"), "function Restore() {}");

        assertThat(Lint.ofFiles(kit, TYPES)).hasSize(1);
        assertThat(Lint.isCertainToFail(kit, TYPES)).isFalse();
    }

    @Test
    void theShippedKitsHaveNoMistakes() throws IOException {
        try (Stream<Path> entries = Files.list(SampleKits.DIRECTORY)) {
            List<Path> kits = entries.filter(file -> file.toString().matches(".*\\.(py|m?js)"))
                    .toList();
            assertThat(kits)
                    .isNotEmpty()
                    .flatMap(kit -> Lint.ofFiles(kit, TYPES))
                    .isEmpty();
        }
    }
}

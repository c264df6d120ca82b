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
            js | function restore(ctx) { const can = ctx.notify !== undefined; if (can) ctx.notify(); } |
            js | function restore(ctx) { const can = ctx.spawns; if (can) ctx.spawns(); } | 1 WARNING ctx has no spawns. Next: write ctx.spawn
            py | def f(ctx):¶    try:¶        return ctx.params¶    except AttributeError: pass | 3 WARNING ctx has no params. Next: write ctx.param
            js | const f = (ctx) => cxt.spawn(['x'])                     | 1 WARNING cxt is not defined. Next: write ctx
            py | def f(ctx):¶    time.sleep(1)                           | 2 WARNING time is not defined. Next: import or define it
            py | import json.decoder¶from math import (ceil,¶ pi)¶def f(d): return json.dumps(), ceil(), pi.x, d.y, len(f()) |
            py | def f(now): return f'{now:%T.%f}'                       |
            py | from math import *¶ceil()                                  |
            js | class A { m(a = f()) { return /x/g.test(a) } }¶function f(process) { process.x; new A().¶m() } |
            js | globalThis.mine = () => 1; mine(); if (typeof Buffer === 'function') Buffer.from('') |
            js | const env = { ...process.env }                          | 1 WARNING JavaScript kits have no process. Next: use ctx.parameters for settings, ctx.exec for programs (env only adds variables), and throw to fail
            js | const id = `${crypto.randomUUID()}`                     | 1 WARNING JavaScript kits have no crypto. Next: use Math.random, or ctx.exec with a program such as openssl
            js | const net = require('net')                              | 1 WARNING JavaScript kits have no require. Next: use ctx.tcpConnect(address, port) or ctx.tcpRequest(address, port, line) instead of net
            py | def f(ctx):¶    r = ctx.http(u)¶    return r.status_code == 200¶def g(r): r.text | 3 WARNING the result of ctx.http has no status_code. Next: use its status
            js | const f = (ctx) => ctx.http(String(1)).json()           | 1 WARNING the result of ctx.http has no json. Next: use JSON.parse on its body
            py | def quick_check(ctx):¶    ctx.exec(['x'])¶def f(): return 1 | 1 WARNING quick_check returns nothing, so its result is unknown. Next: return True if the service works, and False if not
            js | export const quickCheck = async (ctx) => { ctx.exec(['x']); }; const f = () => { return 1 } | 1 WARNING quickCheck returns nothing, so its result is unknown. Next: return true if the service works, and false if not
            js | function quickCheck({ exec }) { if (exec) { exec(['x']); } return true; } |
            js | function restore(ctx) { ctx.later?.(); }                |
            js | const f = (ctx) => g({ ...ctx, extra() {} }); const g = (ctx) => ctx.extra() |
            js | function restore(ctx) { ctx.log.info('ctx.spwan()'); } // ctx.spwan() |
            py | def restore(ctx):¶    if hasattr(ctx, 'later'): ctx.later() |
            py | def f():¶    ctx = f()¶    return ctx.wrap_socket(s) |
            py | def f(ctx): ctx.http(url, timeout=5)                    | 1 WARNING timeout=5 means 5 milliseconds. Next: for 5 seconds, write '5s'
            js | const f = (ctx) => ctx.exec(['a', f()], {¶ timeout: 30 }) | 2 WARNING timeout: 30 means 30 milliseconds. Next: for 30 seconds, write '30s'
            py | def f(ctx): ctx.sleep(0.5)                              | 1 WARNING 0.5 in ctx.sleep means 0.5 milliseconds. Next: for 0.5 seconds, write 500
            py | def f(ctx): ctx.tcp_connect(max(a, b), 80, 1)          | 1 WARNING 1 in ctx.tcp_connect means 1 millisecond. Next: for 1 second, write '1s'
            py | def f(ctx): ctx.wait_until(lambda: f(url, timeout=2), timeout=5 * 1000, interval=50) |
            py | from datetime import timedelta¶async def f(ctx): ctx.http(url, timeout='5s'); ctx.sleep(timedelta(seconds=2)) |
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

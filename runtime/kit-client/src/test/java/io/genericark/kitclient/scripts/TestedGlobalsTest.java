package io.genericark.kitclient.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestedGlobalsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "globalThis.fetch ??= own",
                "globalThis['fetch'] ||= own",
                "const get = globalThis.fetch ?? own",
                "const get = typeof fetch === 'function' ? fetch : own",
                "if (typeof(fetch) == 'undefined') { function fetch() {} }",
                "if (!globalThis.fetch) globalThis.fetch = own",
                "if (globalThis.fetch) a(); else b()",
                "if (undefined === this.fetch) this.fetch = own",
                "if (!('fetch' in globalThis)) define()",
                "if (!Object.hasOwn(globalThis, 'fetch')) define()",
                "const g = globalThis; g.fetch = g.fetch || own",
                "const { fetch = own } = globalThis",
                "var fetch = fetch || own",
                "try { fetch; } catch { define() }",
                "for (const [name, own] of Object.entries({ fetch: get })) globalThis[name] ??= own",
            })
    void aFallbackIsFound(String code) {
        assertThat(tested(code)).containsExactly("fetch");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "if (!globalThis.fetch(url)) return typeof fetch(url)",
                "const get = options.fetch ?? globalThis.fetch",
                "const real = globalThis.fetch; globalThis.fetch = (url) => real(url)",
                "if (typeof fetch !== 'function') throw new Error('too old')",
                "return url instanceof URL || typeof URL.parse === 'function' || ctx.parameters.URL || fetchAll",
                "log('typeof fetch') // typeof fetch",
            })
    void aUseIsNoTest(String code) {
        assertThat(tested(code)).isEmpty();
    }

    private static List<String> tested(String code) {
        return TestedGlobals.among(List.of("fetch", "URL"), List.of(ScriptSource.of(Path.of("web.js"), code)));
    }
}

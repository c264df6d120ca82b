package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicLong;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.proxy.ProxyExecutable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ctx.waitUntil}, by a clock on which only its pauses take time. */
@Tag("ci")
class WaitUntilTest {
    private final AtomicLong left = new AtomicLong(1_500);

    private final ProxyExecutable host = arguments -> {
        if (arguments[0].asString().equals("sleep")) {
            left.addAndGet(-Long.parseLong(arguments[1].asString().replaceAll("\\D", "")));
        }
        return "{\"value\":" + left + "}";
    };

    @Test
    void aWaitEndsShortlyBeforeItsActionSoThatItsOwnMessageIsReported() {
        try (var context = Context.newBuilder("js")
                .option("engine.WarnInterpreterOnly", "false")
                .allowExperimentalOptions(true)
                .option("js.unhandled-rejections", "handler")
                .option("js.text-encoding", "true")
                .option("js.performance", "true")
                .build()) {
            var kit = context.eval("js", "({ restore: (ctx) => ctx.waitUntil(() => false, { what: 'port 80' }) })");
            var actions = context.eval("js", GuestCode.text("prelude.js"))
                    .execute(host, "{}", kit, JavaScriptGlobals.define(context));
            assertThatThrownBy(() -> actions.invokeMember("begin", "restore"))
                    .hasMessageContaining("port 80: not true within 1400 ms; last result: false");
        }
    }
}

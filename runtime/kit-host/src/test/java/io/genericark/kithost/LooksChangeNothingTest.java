package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator has a kit look at passes no gate, although its node holds a lease. */
@Tag("ci")
class LooksChangeNothingTest {

    private static final String KIT = """
            export const kit = { needs: ['exec'] };
            const write = (ctx) => { ctx.letGo(['/bin/false']); ctx.gate(); return true; };
            export const restore = (ctx) => { ctx.letGo(['/bin/true']); ctx.gate(); };
            export const remove = write, quickCheck = write, deepCheck = write;
            export const plan = (ctx) => { ctx.gate(); return []; };
            export const preflight = (ctx) => { write(ctx); return []; };
            """;

    @Test
    void onlyWhatBelongsToAPlacementMayWrite(@TempDir Path directory) throws IOException {
        new ScriptFiles(directory).file("eager.js", KIT);
        try (var host = new HostUnderTest(directory)) {
            assertThat(host.run("eager", KitAction.RESTORE, "web").outcome()).isEqualTo(Outcome.OK);
            for (var check :
                    List.of(KitAction.QUICK_CHECK, KitAction.DEEP_CHECK, KitAction.PLAN, KitAction.PREFLIGHT)) {
                var finished = host.run("eager", check, "web", Map.of(), 0, 90_000);
                assertThat(finished.reason())
                        .as("%s", check)
                        .contains("must not change anything: this action is read-only");
                assertThat(host.release().read().get("web"))
                        .satisfies(steps -> assertThat(steps.commands()).containsExactly(List.of("/bin/true")));
            }
            assertThat(host.run("eager", KitAction.QUICK_CHECK, "web").outcome())
                    .isEqualTo(Outcome.HEALTHY);
        }
    }
}

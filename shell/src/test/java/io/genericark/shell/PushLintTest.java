package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code kit push} runs lint, with the checkout as the installation that has the types of {@code ctx}. */
class PushLintTest {
    private static final String HOME = "ark.home";

    @TempDir
    private Path dir;

    private FakeCluster cluster;
    private @Nullable String homeBefore;

    @BeforeEach
    void start() throws IOException {
        homeBefore = System.setProperty(HOME, Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        var kit = new AdminReply.Kit("web", "1", "", dir + "/web.js", List.of(), List.of(), List.of(), 1, 1, 1, 1, 0);
        cluster.kits = new AdminReply.KitList(List.of(kit), List.of(), List.of());
    }

    @AfterEach
    void stop() throws IOException {
        if (homeBefore == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, homeBefore);
        }
        cluster.close();
    }

    @Test
    void aCallThatMustFailStopsThePush() throws IOException {
        var ran = push("export function restore(ctx) {\n  ctx.spwan(['web']);\n}\n");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("web.js:2: ctx has no spwan. Next: write ctx.spawn", "nothing was pushed");
        assertThat(ran.out()).isEmpty();
    }

    @Test
    void forcePushesACallThatMayNeverBeReached() throws IOException {
        var refused = push("const unused = (ctx) => ctx.spwan(['web']);\n");
        var forced = Ran.ark(dir.resolve("admin.sock"), "kit", "push", "web", "--force");

        assertThat(refused.err()).contains("ark kit push web --force");
        assertThat(forced.code()).isZero();
        assertThat(forced.err()).contains("ctx has no spwan");
        assertThat(forced.out()).contains("kit web is on node-a node-b node-c");
    }

    @Test
    void whatLintOnlySuspectsIsPrintedAndPushed() throws IOException {
        var ran = push("export function restore(ctx) {\n  if (ctx.spawns) ctx.spawns(['web']);\n}\n");

        assertThat(ran.code()).isZero();
        assertThat(ran.err()).startsWith("warning: " + dir + "/web.js:2: ctx has no spawns");
        assertThat(ran.out()).contains("kit web is on node-a node-b node-c");
    }

    private Ran push(String source) throws IOException {
        Files.writeString(dir.resolve("web.js"), source);
        return Ran.ark(dir.resolve("admin.sock"), "kit", "push", "web");
    }
}

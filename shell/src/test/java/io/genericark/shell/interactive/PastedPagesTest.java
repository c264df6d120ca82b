package io.genericark.shell.interactive;

import static io.genericark.shell.interactive.Keyboard.ENTER;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.core.Tag;
import io.genericark.shell.FakeCluster;
import io.genericark.testing.OutputBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The code blocks of the first pages that have only commands of the shell work when they are pasted into it. */
@org.junit.jupiter.api.Tag("ci")
class PastedPagesTest {
    private static final Path ROOT = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
    private static final Pattern BLOCK = Pattern.compile("(?m)^```\n((?:ark (?!agent ).*\n)+)```$");

    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({"README.md, shop vip web, shop vip web", "docs/start/quickstart.md, web, web"})
    void theyCreateAndStartWhatThePageSays(String page, String created, String started) throws IOException {
        var blocks = BLOCK.matcher(OutputBlock.asProcedure(Files.readString(ROOT.resolve(page))))
                .results()
                .map(block -> String.valueOf(block.group(1)))
                .toList();
        var socket = dir.resolve("admin.sock");
        try (var cluster = new FakeCluster(socket)) {
            cluster.kits = new AdminReply.KitList(
                    List.of(
                            kit("command", "command", "user"),
                            kit("systemd:nginx"),
                            kit("ip-address", "ip"),
                            kit("hello")),
                    List.of(),
                    List.of());
            for (var block : blocks) {
                try (var shell = new Keyboard(Keyboard.Kind.FULL, socket, CommandHistory.inMemory())) {
                    shell.pastes(block).types("exit", ENTER);
                    assertThat(shell.ended()).as(shell::raw).isZero();
                }
            }

            var state = cluster.state();
            assertThat(state.resources().keySet()).map(Tag::value).containsExactly(created.split(" ", -1));
            assertThat(state.resources().keySet())
                    .filteredOn(
                            tag -> state.statusOf(tag, FakeCluster.A).state().inService())
                    .map(Tag::value)
                    .containsExactly(started.split(" ", -1));
        }
    }

    private static AdminReply.Kit kit(String name, String... parameters) {
        var required = List.of(parameters).stream()
                .map(each -> new AdminReply.Parameter(each, "TEXT", true, "", ""))
                .toList();
        return new AdminReply.Kit(
                name, "1.0", "", name, List.of("QUICK_CHECK"), List.of(), required, 9_000, 9_000, 9_000, 9_000, 0);
    }
}

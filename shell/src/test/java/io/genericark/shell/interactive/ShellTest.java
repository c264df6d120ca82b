package io.genericark.shell.interactive;

import static io.genericark.shell.interactive.Keyboard.CTRL_D;
import static io.genericark.shell.interactive.Keyboard.ENTER;
import static io.genericark.shell.interactive.Keyboard.TAB;
import static io.genericark.shell.interactive.Keyboard.UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.FakeCluster;
import io.genericark.shell.interactive.Keyboard.Kind;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.jline.terminal.Size;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@org.junit.jupiter.api.Tag("ci")
class ShellTest {
    private static final Tag WEB = new Tag("web");
    /** The part of the prompt that is drawn again after a late answer. */
    private static final String PROMPT = "demo@node-b)> ";

    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(socket());
        var priorities = new TreeMap<>(Map.of(FakeCluster.A, 1, FakeCluster.B, 2));
        cluster.submit(new Command.CreateResource(
                Resource.of(WEB, "web.sh", "web", new TreeMap<>()).withPriorities(priorities)));
        cluster.submit(new Command.Restore(WEB, null));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Path socket() {
        return dir.resolve("admin.sock");
    }

    private Keyboard shell(Kind kind) throws IOException {
        return new Keyboard(kind, socket(), CommandHistory.inMemory());
    }

    @Test
    void completesCommandsTagsAndNodes() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types("stat", TAB, ENTER).sees("Cluster demo");
            shell.types("resource tr", TAB, "w", TAB, ENTER).sees("web  running on node-a");
            shell.types("why n", TAB).sees("node-a").sees("node-b").sees("node-c");
            shell.types("c", TAB, ENTER).sees("node-c is online");
            shell.types("switchover w", TAB, "--to n", TAB, "--plan", ENTER).sees("node-b starts web");
        }
    }

    @Test
    void completesTheAnswersOfResourceCreate() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types("resource create second", ENTER).sees("Kit: ");
            shell.types("we", TAB, ENTER).sees("port: ");
            shell.types("80", ENTER).sees("greeting [hello]: ");
            shell.types("he", TAB, ENTER).sees("second needs (Enter: nothing): ");
            shell.types("w", TAB, ENTER).sees("Nodes [");
            shell.types("n", TAB, "a", TAB, ENTER).sees("Start second now?");
            shell.types("n", ENTER).sees("resource depend second web");
        }
    }

    @Test
    void aTerminalWithoutASizeShowsWhatIsTypedAndTheListOfTab() throws IOException {
        try (var shell = new Keyboard(
                Kind.FULL, socket(), CommandHistory.inMemory(), terminal -> terminal.setSize(new Size(0, 0)))) {
            shell.types("why n", TAB).sees("why n").sees("node-a").sees("node-c");
            shell.types("c", TAB, ENTER).sees("node-c is online");
        }
    }

    @Test
    void showsWhatThereIsAndWhatItDoes() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types(TAB)
                    .sees("logs")
                    .sees("(Shows the logs of")
                    .sees("watch")
                    .sees("why");
            shell.typesCtrlC()
                    .sees(PROMPT)
                    .types("switchover web --", TAB)
                    .sees("--plan")
                    .sees("--reason");
        }
    }

    @Test
    void aSecondTabListsAgainAndPutsNothingIntoTheLine() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types("switchover web --", TAB, TAB, TAB).sees("--reason").sees("--yes");
            shell.types("plan --to node-b", ENTER).sees("node-b starts web");
        }
    }

    @Test
    void completesBehindWatchAndBehindAPipe() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types("wat", TAB, "vers", TAB, ENTER)
                    .sees("ark ")
                    .typesCtrlC()
                    .sees(PROMPT);
            shell.types("node list | gr", TAB, "witness", ENTER).sees("node-c  online  witness");
        }
    }

    @ParameterizedTest
    @EnumSource
    void ctrlCAtThePromptDropsTheLineAndNotTheShell(Kind kind) throws IOException {
        Keyboard.assumeCtrlC(kind);
        try (var shell = shell(kind)) {
            shell.typesIntoLine("nonsense").typesCtrlC().sees(PROMPT);
            shell.types("why web", ENTER).sees("web is in service on node-a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void ctrlCEndsACommandAndNotTheShell(Kind kind) throws IOException {
        Keyboard.assumeCtrlC(kind);
        try (var shell = shell(kind)) {
            shell.types("watch node list", ENTER).sees("witness").typesCtrlC().sees(PROMPT);
            shell.types("why web", ENTER).sees("web is in service on node-a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void ctrlCAtAQuestionIsNo(Kind kind) throws IOException {
        Keyboard.assumeCtrlC(kind);
        try (var shell = shell(kind)) {
            shell.types("switchover web --to node-b", ENTER)
                    .sees("Continue? [y/N]")
                    .typesCtrlC();
            shell.sees("nothing was done").sees(PROMPT);
        }
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.A);
    }

    @Test
    void theHistoryHoldsCommandsAndNeitherAnswersNorSecrets() throws IOException {
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(dir.resolve("ark")))) {
            shell.types("switchover web --to node-b", ENTER).sees("Continue? [y/N]");
            shell.types("n", ENTER).sees("nothing was done").sees(PROMPT);
            shell.types("resource set web password=x", ENTER)
                    .sees("has no parameter")
                    .sees(PROMPT);
            shell.types(UP, ENTER).sees("Continue? [y/N]").types("y", ENTER).sees("web is in service on node-b");
            shell.sees(PROMPT).types("exit", ENTER);
            assertThat(shell.ended()).isZero();
        }
        var file = dir.resolve("ark").resolve("history");
        assertThat(Files.readAllLines(file))
                .map(line -> line.replaceFirst("^\\d+:", ""))
                .containsExactly("switchover web --to node-b", "exit");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
    }

    @Test
    void anotherShellKnowsTheHistory() throws IOException {
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(dir.resolve("ark")))) {
            shell.types("why web", ENTER).sees("web is in service on node-a").sees(PROMPT);
        }
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(dir.resolve("ark")))) {
            shell.types(UP, ENTER).sees("web is in service on node-a");
        }
    }

    @ParameterizedTest
    @EnumSource
    void endsWithTheLastExitCode(Kind kind) throws IOException {
        try (var shell = shell(kind)) {
            shell.types("why nix", ENTER).sees("no resource and no node nix").sees(PROMPT);
            shell.types("exit", ENTER);
            assertThat(shell.ended()).isEqualTo(Exit.NOT_FOUND.code());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void aPasteRunsLineByLineUpToTheFirstFailure(String lineEnd) throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.pastes("""
                    # it's a runbook
                    $ ark resource create mail --kit web.sh \\
                        --param port=25   # the usual one

                    ark resource start nix
                    ark resource start mail
                    """.replace("\n", lineEnd));
            shell.sees("stopped at line 5 (exit code 4): ark resource start nix")
                    .sees(PROMPT);
        }
        assertThat(cluster.state().resources().get(new Tag("mail"))).satisfies(mail -> {
            assertThat(mail.parameters()).containsEntry("port", "25");
            assertThat(mail.wanted()).isFalse();
        });
    }

    @Test
    void aQuestionInAPasteIsAskedAndExitEndsIt() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.pastes("switchover web --to node-b\nexit # done\nresource stop web --yes\n");
            shell.sees("Continue? [y/N]").types("y", ENTER).sees("web is in service on node-b");
            assertThat(shell.ended()).isZero();
        }
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.B);
    }

    @Test
    void ctrlCEndsTheWholePaste() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.pastes("watch node list\nresource stop web --yes\n")
                    .sees("witness")
                    .typesCtrlC();
            shell.sees("stopped at line 1").sees(PROMPT);
        }
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.A);
    }

    @Test
    void aContinuedLineWaitsForItsRestInATerminalWithoutBracketedPaste() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types("switchover web --to node-b --yes \\ \r\n", "  --plan", ENTER);
            shell.sees("To carry out exactly this plan").sees(PROMPT);
        }
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.A);
    }

    @Test
    void aCommandAfterThePromptOfRootIsNotDroppedSilently() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.pastes("# ark status\n").sees("nothing was run").sees(PROMPT);
        }
    }

    @Test
    void neitherThePromptNorTabWaitsForAFrozenNode() throws IOException {
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.inMemory(), _ -> {}, Shell.TAB_PATIENCE)) {
            var held = cluster;
            synchronized (held) { // it answers nothing while we hold its lock
                shell.types("version", ENTER).sees("ark(no answer)> ");
                shell.types("why w", TAB, "eb --help", ENTER).sees("Usage:").sees("ark(no answer)> ");
            }
            shell.sees("demo@node-b");
        }
    }

    @Test
    void itWorksWhereNoHistoryCanBeCreated() throws IOException {
        var home = Files.createFile(dir.resolve("not a directory"));
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(home.resolve(".ark")))) {
            shell.types("why web", ENTER).sees("web is in service on node-a").sees(PROMPT);
            shell.types(UP, ENTER).sees("web is in service on node-a").sees(PROMPT);
            assertThat(shell.raw()).containsOnlyOnce("the history is not saved");
        }
    }

    @Test
    void itSaysOnceThatTheHistoryCannotBeSavedAnyMore() throws IOException {
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(dir.resolve("ark")))) {
            Files.delete(dir.resolve("ark/history"));
            Files.createDirectory(dir.resolve("ark/history"));
            shell.types("why web", ENTER).sees("web is in service on node-a").sees(PROMPT);
            shell.types("version", ENTER, UP, UP, ENTER).sees("web is in service on node-a");
            assertThat(shell.raw()).containsOnlyOnce("the history is not saved");
        }
    }

    @Test
    void itWorksWithAHistoryThatIsNotText() throws IOException {
        Files.write(dir.resolve("history"), new byte[] {'1', ':', (byte) 0xE3, '\n'});
        try (var shell = new Keyboard(Kind.FULL, socket(), CommandHistory.in(dir))) {
            shell.types("why web", ENTER).sees("web is in service on node-a");
            assertThat(shell.raw()).containsOnlyOnce("the history is not saved");
        }
    }

    @Test
    void ctrlDEndsIt() throws IOException {
        try (var shell = shell(Kind.FULL)) {
            shell.types(CTRL_D);
            assertThat(shell.ended()).isZero();
        }
    }

    @Test
    void aDumbTerminalGetsNoControlSequences() throws IOException {
        try (var shell = shell(Kind.DUMB)) {
            shell.types("resource tree", ENTER).sees("web  ISP on node-a");
            assertThat(shell.raw()).doesNotContain("\u001b");
        }
    }

    @ParameterizedTest
    @EnumSource
    void ctrlCEndsTheQuestionsOfResourceCreate(Kind kind) throws IOException {
        Keyboard.assumeCtrlC(kind);
        try (var shell = shell(kind)) {
            shell.types("resource create", ENTER).sees("Kit: ").typesCtrlC();
            shell.sees("nothing was done").sees(PROMPT);
        }
    }
}

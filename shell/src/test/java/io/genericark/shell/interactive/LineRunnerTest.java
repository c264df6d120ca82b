package io.genericark.shell.interactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.FakeCluster;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.Time;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineRunnerTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void startWithALostNode() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        cluster.lose(FakeCluster.A);
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private int script(String text) throws IOException {
        var console = Console.plain(new PrintWriter(out, true), new PrintWriter(err, true), Time.SYSTEM);
        return new LineRunner(
                        console, Map.of("ARK_SOCKET", dir.resolve("admin.sock").toString()))
                .script(new BufferedReader(new StringReader(text)));
    }

    @Test
    void aScriptStopsAtAFindingAndSaysHowToContinue() throws IOException {
        assertThat(script("status\nversion\n")).isEqualTo(Exit.DEGRADED.code());
        assertThat(err.toString())
                .contains(
                        "stopped at line 1 (exit code 3): status",
                        "to continue whatever it finds, write: status || true");
    }

    @Test
    void aLineThatEndsInOrTrueDoesNotStopAScript() throws IOException {
        assertThat(script("status | head 1 || true\nresource delete nix || true\nversion\n"))
                .isZero();
        assertThat(out.toString()).contains("degraded");
        assertThat(err.toString()).contains("there is no resource nix").doesNotContain("stopped");
    }

    @Test
    void anotherCommandAfterOrIsRefused() throws IOException {
        assertThat(script("status || version")).isEqualTo(Exit.USAGE.code());
        assertThat(err.toString()).contains("'||' can only be followed by true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "grep -i NODE-B; node-b",
                "grep -v -i node-b; node-a node-c",
                "tail -n 1; node-c",
                "head -2 | tail 1; node-b",
                "less; node-a node-b node-c"
            })
    void filtersTakeTheirUsualOptions(String filter, String expected) throws IOException {
        assertThat(script("node list -o name | " + filter)).isZero();
        assertThat(out.toString().lines()).containsExactly(expected.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"|grep e-b", " |grep 'e-b'", "| grep e-b", "|tail -2|head -1"})
    void aPipeNeedsNoSpaces(String filter) throws IOException {
        assertThat(script("node list -o name" + filter)).isZero();
        assertThat(out.toString().lines()).containsExactly("node-b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set web 'a|grep b'", "set web command=ls|head", "set web a\\|less", "set web a|b"})
    void aBarInAValueIsNoPipe(String line) {
        assertThat(Pipes.spaced(line)).isEqualTo(line);
    }

    @Test
    void outputGoesToAFileWhichAFailureLeavesAlone() throws IOException {
        var file = dir.resolve("two words");

        assertThat(script("node list -o name > '" + file + "'\nnode list -o name | head 1 >>'" + file + "'"))
                .isZero();
        assertThat(script("resource show nix > '" + file + "'")).isEqualTo(Exit.NOT_FOUND.code());

        assertThat(file).hasContent("node-a\nnode-b\nnode-c\nnode-a\n");
        assertThat(out.toString()).isEmpty();
        assertThat(script("version > " + dir.resolve("missing/file"))).isEqualTo(Exit.FAILED.code());
        assertThat(script("version >")).isEqualTo(Exit.USAGE.code());
    }

    @ParameterizedTest
    @ValueSource(strings = {"set a 'b > c'", "set a \"b > c\"", "set a b=>c", "set a \\> c", "set $'it\\'s > c'"})
    void aQuotedSignIsPartOfAValue(String line) {
        assertThat(Redirection.of(line)).isEmpty();
    }
}

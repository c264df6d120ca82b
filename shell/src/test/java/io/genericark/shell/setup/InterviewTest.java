package io.genericark.shell.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.messages.Language;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.setup.MachineAddresses.Local;
import io.genericark.shell.setup.NodeEntry.Ports;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jline.terminal.Size;
import org.jline.terminal.impl.DumbTerminal;
import org.jline.terminal.impl.ExternalTerminal;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterviewTest {
    private static final MachineAddresses HERE =
            new MachineAddresses(List.of(new Local("eth0", InetAddress.ofLiteral("10.0.0.11"))));
    private static final String ENTER = "";

    /** Gives these answers, and keeps what it is told. */
    private record Script(Deque<String> answers, List<String> said) implements Questions {
        Script(String... answers) {
            this(new ArrayDeque<>(List.of(answers)), new ArrayList<>());
        }

        @Override
        public String ask(String question, String byDefault) {
            var answer = answers.pop();
            return answer.isEmpty() ? byDefault : answer;
        }

        @Override
        public void print(String text) {
            said.add(text);
        }
    }

    private static ClusterSettings nodes(Script script) {
        var interview = new Interview(script, HERE, "node-a.example.com", Place.MACHINE);
        var cluster = interview.nodes(interview.cluster(), Ports.DEFAULT);
        assertThat(script.answers()).isEmpty();
        return cluster;
    }

    @Test
    void enterAcceptsTheNameAndTheAddressOfTheMachine() {
        assertThat(nodes(new Script(ENTER, ENTER, ENTER, "node-b=10.0.0.12", "node-w=10.0.0.19 witness", ENTER))
                        .text())
                .isEqualTo("""
                        ark.cluster.name = ark
                        ark.nodes = [
                          { name = node-a, address = "10.0.0.11:7400", paths = ["10.0.0.11:7401"] }
                          { name = node-b, address = "10.0.0.12:7400", paths = ["10.0.0.12:7401"] }
                          { name = node-w, role = witness, address = "10.0.0.19:7400", paths = ["10.0.0.19:7401"] }
                        ]
                        """);
    }

    @Test
    void aWrongAnswerIsExplainedAndAskedForAgain(@TempDir Path dir) throws IOException {
        var script = new Script(
                "my office",
                "office",
                ENTER,
                "10.0.0.99",
                "10.0.0.11",
                "node-b",
                "node-b=10.0.0.12,10.1.0.12",
                "node-b=10.0.0.12",
                ENTER,
                dir.resolve("missing").toString(),
                dir.toString());
        assertThat(nodes(script).store()).contains(dir.toString());
        assertThat(script.said().stream().filter(text -> text.startsWith("  ")))
                .satisfiesExactly(
                        text -> assertThat(text).contains("cannot be the name of a cluster"),
                        text -> assertThat(text).contains("not node-a with the address 10.0.0.99"),
                        text -> assertThat(text).contains("is not NAME=ADDRESS"),
                        text -> assertThat(text).contains("2 communication paths"),
                        text -> assertThat(text).contains("there is no " + dir.resolve("missing")));
        try (var left = Files.list(dir)) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    @Tag("ci")
    void theEndOfInputStopsAndEnterIsTheDefault() throws IOException {
        var in = new ByteArrayInputStream("\n lab \n".getBytes(StandardCharsets.UTF_8));
        try (var questions = new TerminalQuestions(
                new DumbTerminal("test", "dumb", in, new ByteArrayOutputStream(), StandardCharsets.UTF_8),
                Language.ENGLISH)) {
            assertThat(questions.ask("Name", "office")).isEqualTo("office");
            assertThat(questions.ask("Name", "office")).isEqualTo("lab");
            assertThatThrownBy(() -> questions.ask("Name", "office"))
                    .isInstanceOf(CommandFailure.class)
                    .hasMessageContaining("nothing was written");
        }
    }

    @Test
    @Tag("ci")
    void aTerminalWithoutASizeShowsTheQuestionAndIsLeftAsItWas() throws IOException {
        var screen = new ByteArrayOutputStream();
        try (var keys = new PipedOutputStream()) {
            var sizes = new ArrayList<Size>(); // a closed terminal does not tell its size
            var terminal =
                    new ExternalTerminal("test", "xterm", new PipedInputStream(keys), screen, StandardCharsets.UTF_8) {
                        @Override
                        public void setSize(Size size) {
                            super.setSize(size);
                            sizes.add(size);
                        }
                    };
            terminal.setSize(new Size(0, 0));
            try (var questions = new TerminalQuestions(terminal, Language.ENGLISH)) {
                keys.write('\n');
                keys.flush();
                assertThat(questions.ask("Name", "office")).isEqualTo("office");
            }
            assertThat(screen.toString(StandardCharsets.UTF_8)).contains("Name [office]: ");
            assertThat(sizes).endsWith(new Size(80, 24), new Size(0, 0));
        }
    }

    @Test
    void theTimingIsAskedForUnlessItIsDecidedAlready() {
        var three = nodes(new Script(ENTER, ENTER, ENTER, "node-b=10.0.0.12", "node-c=10.0.0.13", ENTER));
        var wan = new Interview(new Script("slow", "wan"), HERE, "node-a", Place.MACHINE).timing(three);

        assertThat(wan.text()).contains("ark.timing.profile = wan");
        assertThat(new Interview(new Script(ENTER), HERE, "node-a", Place.MACHINE).timing(three))
                .isEqualTo(three);
        assertThat(new Interview(new Script(), HERE, "node-a", Place.MACHINE).timing(wan))
                .isEqualTo(wan);
    }
}

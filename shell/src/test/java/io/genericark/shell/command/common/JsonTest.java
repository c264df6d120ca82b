package io.genericark.shell.command.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.authoring.lint.LintFinding;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.shell.view.ProblemRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Fields that programs read, where a type keeps them in another form; see docs/reference/json.md. */
class JsonTest {
    private static final Diagnostic FULL =
            Diagnostic.warning(Message.of("the disk is full"), Message.of("0 % is left"), Message.of("df -h"));

    @Test
    void aDiagnosticIsThreeFields() {
        assertThat(Json.document("f", ProblemRow.of("a", FULL)))
                .isEqualTo(
                        "{\"format\":\"f\",\"severity\":\"WARNING\",\"subject\":\"a\","
                                + "\"text\":\"the disk is full: 0 % is left\",\"next\":\"df -h\",\"commands\":[],\"number\":\"\"}");
        assertThat(Json.document("f", new LintFinding("web.js", 3, FULL)))
                .isEqualTo("{\"format\":\"f\",\"severity\":\"WARNING\",\"file\":\"web.js\",\"line\":3,"
                        + "\"text\":\"the disk is full: 0 % is left\",\"next\":\"df -h\"}");
    }

    @Test
    void everyFormatIsDocumented() throws IOException {
        var root = Path.of(Objects.requireNonNullElse(System.getProperty("ark.root"), ".."));
        var page = Files.readString(root.resolve("docs/reference/json.md"));
        try (var sources = Files.walk(root.resolve("shell"))) {
            var formats = sources.filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
                    .flatMap(file -> Pattern.compile("\"(ark\\.[a-z-]+/[0-9]+)\"")
                            .matcher(text(file))
                            .results())
                    .map(match -> String.valueOf(match.group(1)))
                    .toList();

            assertThat(formats).hasSizeGreaterThan(30).allMatch(format -> page.contains("`" + format + "`"));
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aMessageIsItsText() {
        var joined = new ClusterEvent(1, 2, Severity.INFO, "a", Message.of(MessageId.NODE_JOINED, "a"), "");
        assertThat(Json.document("f", joined)).contains("\"text\":\"a joined\"", "\"number\":\"ARK1101\"");
    }
}

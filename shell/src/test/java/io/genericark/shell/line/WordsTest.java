package io.genericark.shell.line;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class WordsTest {
    static Stream<Arguments> quotes() {
        return Stream.of(
                arguments("rules=\"host hub 10.0.0.0/24\"", List.of("rules=host hub 10.0.0.0/24")),
                arguments("--policy=compare='/etc/hub' x", List.of("--policy=compare=/etc/hub", "x")),
                arguments("'it'\\''s' \"a\"'b'c", List.of("it's", "abc")),
                arguments("path='C:\\data\\' # why", List.of("path=C:\\data\\")),
                arguments("\"\\d \\\" \\\\ \\$ '\"", List.of("\\d \" \\ $ '")),
                arguments("a=$'it\\'s # \\x41\\101\\u3042' b", List.of("a=it's # AAあ", "b")),
                arguments("$'\\343\\201\\x82\\q'", List.of("あ\\q")),
                arguments("\\$'a\\' # why", List.of("$a\\")),
                arguments("--reason '' a=\"\"", List.of("--reason", "", "a=")));
    }

    @ParameterizedTest
    @MethodSource
    void quotes(String text, List<String> words) {
        assertThat(argumentsIn(text)).isEqualTo(words);
    }

    @Test
    void nothingIsExpanded() {
        assertThat(argumentsIn("$HOME \"$(id)\" `id` * ~")).containsExactly("$HOME", "$(id)", "`id`", "*", "~");
    }

    @ParameterizedTest
    @ValueSource(strings = {"it's", "a=\"b", "\"a\\\"", "a=$'b\\'"})
    void anOpenQuoteIsRefused(String text) {
        assertThatThrownBy(() -> argumentsIn(text)).hasMessage("unclosed quote");
    }

    @Test
    void aQuotedValueSpansLines() {
        assertThat(argumentsIn("rules=\"a b\n\n# c\" 'd\n e'\nnext")).containsExactly("rules=a b\n\n# c", "d\n e");
    }

    @Test
    void twoStrayApostrophesSwallowNoCommand() {
        assertThatThrownBy(() -> argumentsIn("a=it's\nset b=isn't")).hasMessage("unclosed quote");
    }

    @Test
    void bytesThatAreNoTextAreRefused() {
        assertThatThrownBy(() -> argumentsIn("$'caf\\xe9'")).hasMessageContaining("are not UTF-8");
    }

    @Test
    void anAbsurdlyLongCommandIsRefused() {
        assertThat(argumentsIn("a".repeat(400_000))).hasSize(1);

        assertThatThrownBy(() -> argumentsIn("a".repeat(1_100_000))).hasMessageStartingWith("the command is too long");
        assertThatThrownBy(() -> argumentsIn("a ".repeat(20_000))).hasMessageStartingWith("the command is too long");
    }

    @Test
    @Tag("ci")
    void bashReadsTheSameWords() throws IOException {
        var pieces = List.of(
                "a",
                "=",
                " ",
                "b#",
                "\\ ",
                "\\'",
                "\\\"",
                "\\\\",
                "''",
                "' #\"\\'",
                "\"' #\\\"\\a\\\\\"",
                "$'\\'\\t #'",
                "$'\\\\'",
                "$'\\cA\\E\\x41\\z'",
                "$\"c d\"");
        var random = new Random(1);
        var texts = Stream.generate(() -> String.join(
                        "",
                        random.ints(8, 0, pieces.size()).mapToObj(pieces::get).toList()))
                .limit(500)
                .toList();
        var script = texts.stream().map(text -> "printf '<%s>' set " + text + "\necho\n");

        var bash = new ProcessBuilder("bash", "-c", String.join("", script.toList())).start();

        assertThat(bash.inputReader(StandardCharsets.UTF_8).lines())
                .containsExactlyElementsOf(texts.stream()
                        .map(text -> "<" + String.join("><", words("set " + text)) + ">")
                        .toList());
    }

    private static List<String> argumentsIn(String text) {
        var words = words("set " + text);
        return words.subList(1, words.size());
    }

    private static List<String> words(String script) {
        return Words.of(ScriptLines.of(script).getFirst().text());
    }
}

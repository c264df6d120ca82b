package io.genericark.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HoconFileTest {
    @TempDir
    Path directory;

    @Test
    void includedFilesAreFoundNextToTheIncludingOneInAnyEncodingThatIsRead() throws IOException {
        Files.createDirectory(directory.resolve("more"));
        write("main.conf", """
            a = 1
            include "more/one.conf"
            include "more/two"
            inner { include file("%s/more/three.json") }
            include "absent"
            """.formatted(directory));
        write("more/one.conf", "include \"deep.conf\"\none = 受注");
        write("more/deep.conf", "deep = true");
        Files.writeString(directory.resolve("more/two.conf"), "\uFEFFtwo = 受注\r\n");
        write("more/two.properties", "two=older\nthree=3");
        write("more/three.json", "{\"x\": 4}");

        Config config = HoconFile.parse(directory.resolve("main.conf")).resolve();

        assertThat(config.getInt("a")).isOne();
        assertThat(config.getString("one")).isEqualTo("受注");
        assertThat(config.getBoolean("deep")).isTrue();
        assertThat(config.getString("two")).isEqualTo("受注");
        assertThat(config.getInt("three")).isEqualTo(3);
        assertThat(config.getInt("inner.x")).isEqualTo(4);
    }

    @Test
    void aSemicolonAfterAListIsRefusedWithItsLine() throws IOException {
        write("main.conf", "name = a\ndisks = [\"/\"];\n");

        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")).resolve())
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("main.conf: 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a = “secret”",
                "a: 'secret'",
                "a = [b, ‘secret’]",
                "a = [\"#\", „secret“]",
                "a { “b” = secret }",
                "  “a” = secret",
                "url = “https://example.com/#secret”"
            })
    void quotesThatHoconTakesForTextAreRefusedWithTheirLineButWithoutTheText(String line) throws IOException {
        write("main.conf", "include \"other.conf\"");
        write("other.conf", "name = a\n\n" + line);

        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")))
                .isInstanceOf(ForeignQuotesException.class)
                .hasMessageContainingAll("other.conf: 3", "straight double quotes")
                .hasMessageNotContaining("secret");
    }

    @Test
    void suchQuotesAreTextInsideAValueOrAComment() throws IOException {
        write("main.conf", """
                # a = 'b'
                a = "'b'" // c: “d”
                b = the shop's “blue” side
                c = "x = \\"y\\", 'z'"
                d = \"""
                'e'\"""
                """);

        assertThat(HoconFile.parse(directory.resolve("main.conf")).root().unwrapped())
                .isEqualTo(Map.of("a", "'b'", "b", "the shop's “blue” side", "c", "x = \"y\", 'z'", "d", "\n'e'"));
    }

    @Test
    void whatIsWrongInAnIncludedFileIsToldWithItsName() throws IOException {
        write("main.conf", "include \"other.conf\"");
        Path other = directory.resolve("other.conf");
        Files.writeString(other, "a = 受注", Charset.forName("windows-31j"));
        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")))
                .isInstanceOf(ConfigException.IO.class)
                .hasMessageContaining(other + ":1: this is not UTF-8");

        write("other.conf", "a = {\n");
        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith(other + ": ");

        write("other.conf", "include \"main.conf\"");
        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")))
                .hasMessageContaining("probably it includes itself");

        write("main.conf", "include required(\"absent.conf\")");
        assertThatThrownBy(() -> HoconFile.parse(directory.resolve("main.conf")))
                .hasMessageContaining("absent.conf");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }
}

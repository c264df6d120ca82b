package io.genericark.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
    private static final String TEXT = "summary = 受注システム\nname = Müller\n";

    @TempDir
    Path directory;

    @Test
    void whateverAnEditorAddsTheTextIsTheSame() throws IOException {
        for (String marked : List.of(TEXT, "\uFEFF" + TEXT, TEXT.replace("\n", "\r\n"), TEXT.replace("\n", "\r"))) {
            assertThat(TextFile.read(file(marked, StandardCharsets.UTF_8))).isEqualTo(TEXT);
        }
        for (Charset saved : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            assertThat(TextFile.read(file("\uFEFF" + TEXT.replace("\n", "\r\n"), saved)))
                    .isEqualTo(TEXT);
        }
        assertThat(TextFile.read(file("", StandardCharsets.UTF_8))).isEmpty();
    }

    @ParameterizedTest(name = "{1} in {0}")
    @CsvSource({
        "windows-31j,  受注システム, Shift_JIS, CP932",
        "windows-31j,  受注, Shift_JIS, CP932",
        "EUC-JP,       受注システム, EUC-JP, EUC-JP",
        "windows-1252, Größe für den élan, Windows-1252, CP1252",
        "windows-1252, it’s “quoted”, Windows-1252, CP1252",
        "UTF-16LE,     plain, UTF-16, UTF-16LE",
        "UTF-16BE,     plain, UTF-16, UTF-16BE",
    })
    void otherEncodingsAreRefusedWithTheCommandThatConvertsThem(String charset, String text, String title, String iconv)
            throws IOException {
        boolean wide = charset.startsWith("UTF-16");
        Path file = file("# first\n" + text + "\n", Charset.forName(charset));

        UnknownEncodingException refusal =
                catchThrowableOfType(UnknownEncodingException.class, () -> TextFile.read(file));

        assertThat(refusal.place()).isEqualTo(file + (wide ? ":1" : ":2"));
        assertThat(refusal.what()).isEqualTo("this is not UTF-8, but probably " + title);
        assertThat(refusal.next())
                .isEqualTo("cp -p %1$s %1$s.old && iconv -f %2$s -t UTF-8 %1$s.old > %1$s".formatted(file, iconv));
        assertThat(refusal).hasMessage(refusal.place() + ": " + refusal.what() + ". Next: " + refusal.next());
    }

    @Test
    void theCommandCanBePastedWhateverTheFileIsCalled() throws IOException {
        Path file = Files.writeString(directory.resolve("it's mine"), "é", StandardCharsets.ISO_8859_1);

        assertThat(catchThrowableOfType(UnknownEncodingException.class, () -> TextFile.read(file))
                        .next())
                .startsWith("cp -p '" + directory + "/it'\\''s mine' ");
    }

    @Test
    void whatIsNoTextAtAllHasNoCommand() throws IOException {
        Path file = Files.write(directory.resolve("x"), new byte[] {0x7f, 'E', (byte) 0x81, 0, 0, 0});

        assertThat(catchThrowableOfType(UnknownEncodingException.class, () -> TextFile.read(file)))
                .hasMessageContaining("this is not UTF-8. Next: save it as UTF-8");
    }

    @Test
    void aNulCharacterIsNamedAsSuch() throws IOException {
        Path file = file("title = 受注\nname = a\0b\n", StandardCharsets.UTF_8);

        assertThat(catchThrowableOfType(UnknownEncodingException.class, () -> TextFile.read(file)))
                .hasMessage(file + ":2: this line has a NUL character (0x00). Next: delete it with sed -i 's/\\x00//g' "
                        + file);
    }

    @Test
    void programsThatKnowOnlyUtf8AreProtectedFromUtf16() throws IOException {
        byte[] wide = ("\uFEFF" + TEXT).getBytes(StandardCharsets.UTF_16LE);

        assertThat(catchThrowableOfType(UnknownEncodingException.class, () -> TextFile.requireUtf8(directory, wide))
                        .next())
                .contains("iconv -f UTF-16 -t UTF-8");
        TextFile.requireUtf8(directory, TEXT.getBytes(StandardCharsets.UTF_8));
    }

    private Path file(String text, Charset charset) throws IOException {
        return Files.writeString(directory.resolve("kit.conf"), text, charset);
    }
}

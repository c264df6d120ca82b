package io.genericark.kitclient.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.KitException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretFilesTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "\r\n", "\n\n\n", "\r\n\r\n", "\n \t\n", "\n  "})
    void blankLinesAtTheEndAreNoPartOfASecret(String end) throws Exception {
        assertThat(read("pässword" + end)).isEqualTo("pässword");
    }

    @Test
    void spacesInItsLinesAndBlankLinesBetweenThemAre() throws Exception {
        assertThat(read(" one \n\ntwo \n\n")).isEqualTo(" one \n\ntwo ");
    }

    @Test
    void aFileOfBlankLinesIsEmpty() {
        assertThatThrownBy(() -> read("\n\n")).isInstanceOf(KitException.class).hasMessageContaining("is empty");
    }

    private String read(String text) throws IOException, KitException {
        var file = Files.writeString(directory.resolve("db"), text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return new SecretFiles(directory).read("db");
    }
}

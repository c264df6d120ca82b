package io.genericark.kitclient.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredScriptTest {
    @TempDir
    private Path directory;

    @Test
    void aScriptWithAMistakeInItsExtensionIsToKeepItsLanguage() throws IOException {
        assertThat(cause("shop.JS")).endsWith("rename it to shop.js");
        assertThat(cause("shop.PY")).endsWith("rename it to shop.py");
        assertThat(cause("shop.js.txt")).endsWith("rename it to shop.js");
        assertThat(cause("shop.MJS.TXT")).endsWith("rename it to shop.mjs");
        assertThat(cause("shop.json")).endsWith("rename it to shop, and make it executable");
    }

    private String cause(String name) throws IOException {
        return IgnoredScript.cause(Files.writeString(directory.resolve(name), ""));
    }
}

package io.genericark.guard;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardLogTest {
    @TempDir
    private Path dir;

    @Test
    void aFullFileIsKeptAndANewOneBegins() throws IOException {
        GuardLog log = new GuardLog(dir.resolve("guard.log"), 10);
        log.write("the first release");
        log.write("the second release");
        log.write("the third release");
        assertThat(dir.resolve("guard.log")).hasContent("the third release");
        assertThat(dir.resolve("guard.log.1")).hasContent("the second release");
    }

    @Test
    void afterAFullDiskItGoesOn() throws IOException {
        Path file = Files.createSymbolicLink(dir.resolve("guard.log"), Path.of("/dev/full"));
        GuardLog log = new GuardLog(file);
        log.write("lost");
        Files.delete(file);
        log.write("written");
        assertThat(file).hasContent("(lines missing here, because they could not be written: 1)\nwritten");
    }
}

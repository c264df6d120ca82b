package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeStartTest {
    @Test
    void theAdviceFitsTheMachine(@TempDir Path dir) throws IOException {
        var socket = dir.resolve("admin.sock");
        var start = new NodeStart(socket, dir.resolve("ark.conf"), List.of(dir.resolve("ark.service")));

        assertThat(start.advice(socket)).contains("ark agent --config FILE");
        Files.createFile(dir.resolve("ark.service"));
        assertThat(start.advice(socket)).endsWith("Next: ark init");
        Files.createFile(dir.resolve("ark.conf"));
        assertThat(start.advice(socket)).startsWith("Next: systemctl start ark");
        assertThat(start.advice(dir.resolve("other.sock"))).contains("--socket PATH");
    }
}

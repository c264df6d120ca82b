package io.genericark.authoring.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.SampleKits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class SandboxedPythonTest {
    @TempDir
    private Path directory;

    private List<LintFinding> findings(String description) throws IOException {
        var kit = """
            '''Does not call open(file) or os.system.'''
            import json, socket
            import subprocess  # os.listdir
            kit = {%s}
            TEMPLATE = open(__file__ + '.txt').read()
            def remove(ctx):
                if ctx.exists('open(') and os.path.exists(PID_FILE): pass
            """.formatted(description);
        return SandboxedPython.findings(Files.writeString(directory.resolve("shop.py"), kit));
    }

    @Test
    void eachKindOfUseIsNamedWithItsLineAndWhatToAdd() throws IOException {
        assertThat(findings("")).extracting(LintFinding::line).containsExactlyInAnyOrder(2, 3, 7);
        assertThat(findings(""))
                .allMatch(finding ->
                        finding.diagnostic().next().startsWith("add 'python': 'system' to kit, or use ctx."));
    }

    @Test
    void everyUseIsNamedAlsoInRemoveAndInAHelper() throws IOException {
        Files.createDirectory(directory.resolve("lib"));
        Files.writeString(directory.resolve("lib/stop.py"), """
            from os import getcwd, kill
            from urllib import parse, request
            def main(): pass
            if __name__ == '__main__':
                import subprocess
            """);
        Files.writeString(directory.resolve("server.py"), "import socket\n");
        var kit = Files.writeString(directory.resolve("shop.py"), """
            import os
            from lib import stop
            if TYPE_CHECKING:
                import ark
            HERE = os.path.dirname(__file__)
            def restore(ctx):
                ctx.spawn(['python3', 'server.py', open(HERE + '/flags').read()])
                open('/run/a', 'w')
            def remove(ctx):
                import redis
                os.unlink('/run/a')
            """);

        assertThat(SandboxedPython.findings(kit))
                .map(finding -> directory.relativize(Path.of(finding.file())) + ":" + finding.line() + " "
                        + finding.diagnostic().sentence().split("[ ,]", -1)[1])
                .containsExactly(
                        "shop.py:8 open",
                        "shop.py:10 redis",
                        "shop.py:11 os.unlink",
                        "lib/stop.py:1 os.kill",
                        "lib/stop.py:2 urllib.request");
    }

    @Test
    void aKitThatDeclaresTheSystemsPythonHasNoFindings() throws IOException {
        assertThat(findings("'summary': 'a shop', \"python\": \"system\"")).isEmpty();
        assertThat(findings("}\n\"\"\"Needs no 'python': 'system'.\"\"\"\nmore = {"))
                .as("a docstring is no declaration")
                .hasSize(3);
        assertThat(findings("}  # 'python': 'system' {")).hasSize(3);
    }

    @Test
    void theShippedKitsHaveNone() throws IOException {
        for (var name : List.of("postgresql.py", "mariadb.py", "samba.py", "nfs-server.py")) {
            assertThat(SandboxedPython.findings(SampleKits.DIRECTORY.resolve(name)))
                    .isEmpty();
        }
    }
}

package io.genericark.authoring.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.plugins.PythonImports;
import io.genericark.kithost.SampleKits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class SandboxedPythonTest {
    private static List<LintFinding> findings(String description) {
        var kit = """
            '''Does not call open(file) or os.system.'''
            import json, socket
            import subprocess  # os.listdir
            kit = {%s}
            TEMPLATE = open(__file__ + '.txt').read()
            def remove(ctx):
                if ctx.exists('open(') and os.path.exists(PID_FILE): pass
            """.formatted(description);
        return SandboxedPython.findings(Path.of("shop.py"), kit.lines().toList());
    }

    @Test
    void eachKindOfUseIsNamedWithItsLineAndWhatToAdd() {
        assertThat(findings("")).extracting(LintFinding::line).containsExactlyInAnyOrder(2, 3, 7);
        assertThat(findings(""))
                .allMatch(finding ->
                        finding.diagnostic().next().startsWith("add 'python': 'system' to kit, or use ctx."));
    }

    @Test
    void aKitThatDeclaresTheSystemsPythonHasNoFindings() {
        assertThat(findings("'summary': 'a shop', \"python\": \"system\"")).isEmpty();
        assertThat(findings("}\n\"\"\"Needs no 'python': 'system'.\"\"\"\nmore = {"))
                .as("a docstring counts, as it did in earlier versions")
                .isEmpty();
        assertThat(findings("}  # 'python': 'system' {")).hasSize(3);
    }

    @Test
    void theShippedKitsHaveNone() throws IOException {
        for (var name : List.of("postgresql.py", "mariadb.py", "samba.py", "nfs-server.py")) {
            var files = PythonImports.of(SampleKits.DIRECTORY.resolve(name));
            files.add(SampleKits.DIRECTORY.resolve(name));
            for (var file : files) {
                assertThat(SandboxedPython.findings(file, Files.readAllLines(file)))
                        .isEmpty();
            }
        }
    }
}

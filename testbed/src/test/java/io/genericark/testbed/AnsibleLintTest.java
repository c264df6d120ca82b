package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class AnsibleLintTest {
    /** Lints a copy, because ansible-lint takes a checkout for the project, and leaves a cache in it. */
    private static final String LINT = """
            cp -r "$0" "$1/ansible"
            cd "$1/ansible"
            HOME=$1 LC_ALL=C.UTF-8 ansible-lint --offline --strict --nocolor example/site.yml roles/ark </dev/null
            """;

    @Test
    void theRoleAndItsExamplePassAnsibleLint(@TempDir Path directory) throws Exception {
        requireProgram("ansible-lint", "ansible-lint");
        var sources = Machines.SCRIPTS.resolve("../../ansible").toRealPath();

        var said = Debian.run(900, List.of("sh", "-ec", LINT, sources.toString(), directory.toString()));

        assertThat(said.ok()).as(said.text()).isTrue();
    }
}

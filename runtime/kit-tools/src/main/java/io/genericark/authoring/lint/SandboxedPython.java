package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.scripts.SandboxRefusals;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Names each use of what the sandbox refuses, in a Python kit that does not ask for the system's interpreter. Reads files. */
final class SandboxedPython {

    private SandboxedPython() {}

    static List<LintFinding> findings(Path kit) throws IOException {
        return SandboxRefusals.of(kit).stream()
                .map(use -> LintFinding.warning(
                        use.file().toString(),
                        use.line(),
                        "uses " + use.name() + ", but the sandbox has no access to " + use.of(),
                        Python.DECLARE_SYSTEM + ", or use " + use.instead()))
                .toList();
    }
}

package io.genericark.shell.command.kit;

import io.genericark.authoring.KitTypes;
import io.genericark.authoring.lint.Lint;
import io.genericark.authoring.lint.LintFinding;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.session.Exit;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs lint on the files of a kit before it is pushed. The node itself refuses a kit that does not load. */
record PushLint(Ark ark, boolean isForced) {

    /** Prints what lint suspects, and refuses only a kit with a line that must fail if it is reached. */
    void check(String kit, Path source) {
        if (!Files.isReadable(source)) {
            if (!Files.notExists(source)) {
                ark.printErr("warning: you may not read {}, so lint has not checked it", source);
            }
            return;
        }
        var types = KitTypes.ofThisInstallation();
        Lint.ofFiles(source, types).stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .forEach(this::print);
        if (!isForced && Lint.isCertainToFail(source, types)) {
            throw Exit.REFUSED.failure(
                    "nothing was pushed, because kit {} uses a name that ctx does not have. Next: fix it, or if that line never runs: ark kit push {} --force",
                    kit,
                    kit);
        }
    }

    private void print(LintFinding finding) {
        var place = finding.line() == 0 ? finding.file() : finding.file() + ":" + finding.line();
        var sentence = Message.literal(finding.diagnostic().sentence());
        if (finding.severity() == Severity.ERROR) {
            ark.printErr("error: {}: {}", place, sentence);
        } else {
            ark.printErr("warning: {}: {}", place, sentence);
        }
    }
}

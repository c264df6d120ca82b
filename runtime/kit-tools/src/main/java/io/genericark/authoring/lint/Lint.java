package io.genericark.authoring.lint;

import io.genericark.core.Severity;
import io.genericark.kitclient.protocol.FromHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds mistakes in the kit of a file or directory that a kit-host has loaded or refused. Reads files. */
public final class Lint {

    private Lint() {}

    /**
     * Checks one kit.
     *
     * @param ready what a kit-host reported for the directory that contains the source
     * @param source the kit's file or directory
     * @return the findings by file and line; empty when the source neither is nor looks like a kit
     */
    public static Optional<List<LintFinding>> of(FromHost.Ready ready, Path source) {
        Path path = source.toAbsolutePath().normalize();
        List<LintFinding> findings = new ArrayList<>();
        var loaded = ready.kits().stream()
                .filter(kit -> Path.of(kit.source()).equals(path))
                .toList();
        var refused = ready.refused().stream()
                .filter(file -> Path.of(file.file()).equals(path))
                .toList();
        if (loaded.isEmpty() && refused.isEmpty()) {
            return Optional.empty();
        }
        loaded.forEach(kit -> findings.addAll(DescriptorChecks.findings(kit)));
        loaded.forEach(kit -> kit.findings().forEach(finding -> findings.add(LoadErrors.finding(kit, finding))));
        loaded.forEach(kit -> kit.guesses()
                .forEach(guess ->
                        findings.add(LintFinding.info(guess.file(), guess.line(), guess.text(), guess.next()))));
        if (Files.isDirectory(path)) {
            findings.addAll(ExecutableFiles.findings(path));
            findings.addAll(LifeKeeperFiles.findings(path));
            findings.addAll(StartedByOthers.findings(path));
        } else if (!path.toString().endsWith(".jar") && !path.toString().endsWith(".zip")) {
            findings.addAll(ScriptText.findings(path));
            findings.addAll(LifeKeeperFiles.findings(path));
            findings.addAll(StartedByOthers.findings(path));
        }
        refused.stream()
                .map(LoadErrors::finding)
                .filter(error -> findings.stream().noneMatch(known -> isSame(known, error)))
                .forEach(findings::add);
        findings.sort(Comparator.comparing(LintFinding::file).thenComparingInt(LintFinding::line));
        return Optional.of(findings.stream().distinct().toList());
    }

    /** Whether another check has found this error, and says more about it. */
    private static boolean isSame(LintFinding known, LintFinding error) {
        return error.line() > 0
                && known.file().equals(error.file())
                && known.line() == error.line()
                && known.diagnostic().severity() == Severity.ERROR;
    }
}

package io.genericark.authoring.lint;

import io.genericark.authoring.KitTypes;
import io.genericark.core.Severity;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.scripts.KitSources;
import io.genericark.kitclient.scripts.ScriptSource;
import java.io.IOException;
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
        loaded.forEach(kit -> findings.addAll(TypeAdvice.findings(kit)));
        loaded.forEach(kit -> kit.findings().forEach(finding -> findings.add(LoadErrors.finding(kit, finding))));
        loaded.forEach(kit -> kit.guesses()
                .forEach(guess ->
                        findings.add(LintFinding.info(guess.file(), guess.line(), guess.text(), guess.next()))));
        findings.addAll(ofFiles(path, KitTypes.ofThisInstallation()));
        refused.stream()
                .map(LoadErrors::finding)
                .filter(error -> findings.stream().noneMatch(known -> isSame(known, error)))
                .forEach(findings::add);
        return Optional.of(sorted(findings));
    }

    /** What the text of a kit and of the helpers that it imports shows, by file and line. Needs no kit-host. */
    public static List<LintFinding> ofFiles(Path source, KitTypes types) {
        Path path = source.toAbsolutePath().normalize();
        if (path.toString().endsWith(".jar") || path.toString().endsWith(".zip")) {
            return List.of();
        }
        List<LintFinding> findings =
                new ArrayList<>(Files.isDirectory(path) ? ExecutableFiles.findings(path) : ScriptText.findings(path));
        findings.addAll(LifeKeeperFiles.findings(path));
        try {
            List<ScriptSource> scripts = new KitSources(path).scripts();
            for (ScriptSource script : scripts) {
                findings.addAll(script.file().equals(path) ? List.of() : ScriptText.findingsInHelper(script.file()));
                findings.addAll(ShortTimes.findings(script));
                findings.addAll(UndefinedVariables.findings(script, scripts));
                findings.addAll(ResultMistakes.ofRequests(script));
                findings.addAll(script.file().equals(path) ? ResultMistakes.ofCheck(script) : List.of());
            }
            findings.addAll(new UnknownNames(scripts, types).findings());
            findings.addAll(scripts.isEmpty() ? List.of() : SandboxedPython.findings(path));
        } catch (IOException e) {
            findings.add(LintFinding.warning(
                    path.toString(), 0, "not all of its files were checked: " + e, "make them readable"));
        }
        return sorted(findings);
    }

    /**
     * Whether a line of the kit must throw when it is reached. Other errors, such as a function that is never called, may be in a kit that
     * works for its author.
     */
    public static boolean isCertainToFail(Path source, KitTypes types) {
        try {
            return new UnknownNames(new KitSources(source).scripts(), types)
                    .findings().stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
        } catch (IOException reportedAsFinding) {
            return false;
        }
    }

    private static List<LintFinding> sorted(List<LintFinding> findings) {
        return findings.stream()
                .distinct()
                .sorted(Comparator.comparing(LintFinding::file).thenComparingInt(LintFinding::line))
                .toList();
    }

    /** Whether another check has found this error, and says more about it. */
    private static boolean isSame(LintFinding known, LintFinding error) {
        return error.line() > 0
                && known.file().equals(error.file())
                && known.line() == error.line()
                && known.diagnostic().severity() == Severity.ERROR;
    }
}

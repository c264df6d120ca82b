package io.genericark.authoring.lint;

import io.genericark.text.SourceCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds commands that start a service through another program: a container runtime or systemd. Such a service is not a child
 * process of the kit, so the guard can stop it only with a release step.
 */
final class StartedByOthers {

    private static final Pattern RELEASE_STEP = Pattern.compile("\\b(letGo|let_go|releaseStep)\\b");

    /** Matches a command that starts a container, written as shell words or as strings in a list. */
    private static final Pattern CONTAINER =
            Pattern.compile("\\b(docker|podman|nerdctl)\\b['\"\\s,\\w-]*\\b(run|start|up)\\b");

    private static final Pattern UNIT =
            Pattern.compile("\\b(systemctl)\\b['\"\\s,\\w-]*\\b(start|restart)\\b|\\b(systemd-run)\\b");

    private StartedByOthers() {}

    static List<LintFinding> findings(Path kit) {
        List<LintFinding> findings = new ArrayList<>();
        for (Path file : files(kit)) {
            List<String> lines = lines(file);
            if (lines.stream().anyMatch(line -> RELEASE_STEP.matcher(line).find())) {
                return List.of();
            }
            for (int i = 0; i < lines.size(); i++) {
                findings.addAll(line(file, i + 1, lines.get(i)));
            }
        }
        return findings;
    }

    private static List<LintFinding> line(Path file, int number, String line) {
        var container = CONTAINER.matcher(line);
        if (container.find()) {
            return List.of(LintFinding.warning(
                    file.toString(),
                    number,
                    container.group(1) + " " + container.group(2) + " starts a container, which keeps running when this"
                            + " node loses its lease",
                    "add releaseStep = remove to a kit of executables, or a release step (a file letgo, or ctx.letGo) that runs "
                            + container.group(1) + " rm --force NAME"));
        }
        var unit = UNIT.matcher(line);
        if (!unit.find()) {
            return List.of();
        }
        boolean transientUnit = unit.group(3) != null;
        return List.of(LintFinding.warning(
                file.toString(),
                number,
                (transientUnit ? "systemd-run" : "systemctl " + unit.group(2))
                        + " starts a unit, which keeps running when this node loses its lease",
                transientUnit
                        ? "name it with --unit, and add a release step (a file letgo, or ctx.letGo) that stops" + " it"
                        : "use the kit systemd:UNIT, add releaseStep = remove to a kit of executables, or add a release step (a file letgo, or ctx.letGo) that"
                                + " stops the unit"));
    }

    /** The files of the kit; none when it has the release step {@code letgo}. */
    private static List<Path> files(Path kit) {
        if (!Files.isDirectory(kit)) {
            Path description =
                    kit.resolveSibling(String.valueOf(kit.getFileName()).replaceFirst("\\.[^.]*$", "") + ".conf");
            return Files.exists(description) ? List.of(description, kit) : List.of(kit);
        }
        if (Files.exists(kit.resolve("letgo"))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(kit)) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException unreadable) {
            return List.of(); // ExecutableFiles reports it
        }
    }

    private static List<String> lines(Path file) {
        try {
            SourceCode code = SourceCode.read(file);
            return code.language() == SourceCode.Language.COMPILED
                    ? List.of()
                    : code.statements().lines().toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }
}

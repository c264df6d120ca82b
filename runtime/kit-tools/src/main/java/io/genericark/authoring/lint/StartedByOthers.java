package io.genericark.authoring.lint;

import io.genericark.text.SourceCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds commands that start a service through another program: a container runtime, systemd or a supervisor. Such a service is no
 * process of the kit, so only a release step stops it, and the types daemon and external have none.
 */
final class StartedByOthers {

    private static final Pattern RELEASE_STEP = Pattern.compile("\\b(letGo|let_go)\\b");

    /** Matches a command that starts a container, written as shell words or as strings in a list. */
    private static final Pattern CONTAINER =
            Pattern.compile("\\b(docker|podman|nerdctl)\\b['\"\\s,\\w-]*\\b(run|start|up)\\b");

    private static final Pattern UNIT =
            Pattern.compile("\\b(systemctl)\\b['\"\\s,\\w-]*\\b(start|restart)\\b|\\b(systemd-run)\\b");

    private static final Pattern SUPERVISOR = Pattern.compile(
            "\\b(supervisorctl|pm2|monit|rc-service)\\b['\"\\s,]+(?:[\\w@./$-]+['\"\\s,]+){0,3}?(start)\\b");

    private StartedByOthers() {}

    /** @param next the advice for each finding */
    static List<LintFinding> findings(Path kit, String next) {
        List<LintFinding> findings = new ArrayList<>();
        for (Path file : files(kit)) {
            List<String> lines = lines(file);
            if (lines.stream().anyMatch(line -> RELEASE_STEP.matcher(line).find())) {
                return List.of();
            }
            for (int i = 0; i < lines.size(); i++) {
                int number = i + 1;
                started(lines.get(i))
                        .ifPresent(what -> findings.add(LintFinding.warning(
                                file.toString(),
                                number,
                                what + ", which keeps running when this node loses its lease",
                                next)));
            }
        }
        return findings;
    }

    private static Optional<String> started(String line) {
        var container = CONTAINER.matcher(line);
        var unit = UNIT.matcher(line);
        var supervisor = SUPERVISOR.matcher(line);
        if (container.find()) {
            return Optional.of(container.group(1) + " " + container.group(2) + " starts a container");
        } else if (unit.find()) {
            return Optional.of(
                    (unit.group(3) != null ? "systemd-run" : "systemctl " + unit.group(2)) + " starts a unit");
        }
        return supervisor.find() ? Optional.of(supervisor.group(1) + " start starts a program") : Optional.empty();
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

package io.genericark.kithost.script;

import io.genericark.api.Ability;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.FileWarning;
import io.genericark.kitclient.protocol.IgnoredScript;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.scripts.SandboxRefusals;
import io.genericark.kithost.files.OwnFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the entries of a scripts directory that load, but may not do what their author meant. Reads files; thread-safe. */
final class ScriptWarnings {

    private static final Pattern OTHER_CHECK =
            Pattern.compile("(?i)(?:\\b(?:def|function|const|let|var)\\s+|exports\\.|^|[{,]\\s*)"
                    + "(status|monitor|check|quick[_-]?check(?:\\.\\w+)?|health(?:[_-]?check)?|check_?health|is_?(?:running|healthy|alive))"
                    + "\\s*([=(:]|$)");

    private static final int NAMED_USES = 10;

    private final Python python;

    /** Reading a large kit takes most of a second, and every report of the kits has the warnings. */
    private final Map<Sources, Optional<String>> sandboxWarnings = new HashMap<>();

    private record Sources(String entry, OwnFiles files) {
        static Sources of(LoadedScript script) {
            return new Sources(script.source(), script.version().own());
        }
    }

    ScriptWarnings(Python python) {
        this.python = python;
    }

    synchronized List<FileWarning> of(Collection<LoadedScript> entries) {
        sandboxWarnings.keySet().retainAll(entries.stream().map(Sources::of).toList());
        return entries.stream()
                .flatMap(entry -> Stream.of(refusedBySandbox(entry), warning(entry, entries))
                        .flatMap(Optional::stream)
                        .map(text -> new FileWarning(entry.source(), text)))
                .toList();
    }

    private Optional<String> refusedBySandbox(LoadedScript entry) {
        boolean isSandboxed = entry.kit().isPresent()
                && entry.refusal().isEmpty()
                && entry.source().endsWith(".py")
                && (python == Python.GRAALPY || python.isGraalPy());
        return isSandboxed
                ? sandboxWarnings.computeIfAbsent(Sources.of(entry), _ -> refusedUses(entry))
                : Optional.empty();
    }

    private static Optional<String> refusedUses(LoadedScript entry) {
        try {
            List<String> uses =
                    SandboxRefusals.of(entry.copy()
                                    .resolve(Objects.requireNonNull(
                                            Path.of(entry.source()).getFileName())))
                            .stream()
                            .map(use ->
                                    use.name() + " (" + entry.copy().relativize(use.file()) + ":" + use.line() + ")")
                            .toList();
            String more = uses.size() > NAMED_USES
                    ? " and " + (uses.size() - NAMED_USES) + " more that ark kit lint names"
                    : "";
            return Optional.of("uses what the sandbox refuses: "
                            + String.join(", ", uses.subList(0, Math.min(NAMED_USES, uses.size()))) + more + ". Next: "
                            + Python.DECLARE_SYSTEM)
                    .filter(_ -> !uses.isEmpty());
        } catch (IOException gone) {
            return Optional.empty(); // the next scan reports that
        }
    }

    private static Optional<String> warning(LoadedScript entry, Collection<LoadedScript> all) {
        Path source =
                Path.of(entry.refusal().isEmpty() ? entry.source() : ""); // not every refused name is a valid path
        if (!entry.isHelper()) {
            return entry.kit().filter(_ -> entry.refusal().isEmpty()).flatMap(found -> ofKit(found.kit(), source));
        }
        boolean isPartOfKit = all.stream()
                .flatMap(other -> other.kit().stream())
                .anyMatch(kit -> ExecutableKit.description(Path.of(kit.source()))
                                .equals(source)
                        || kit.own().names().stream()
                                .anyMatch(name -> source.endsWith(Path.of(name).getName(0))));
        boolean isForEditors = source.toString().matches(".*\\.(d\\.ts|pyi)");
        return isPartOfKit || isForEditors
                ? Optional.empty()
                : Optional.of("is not a kit, because " + IgnoredScript.cause(source));
    }

    private static Optional<String> ofKit(RecoveryKit kit, Path source) {
        if (ExecutableKit.isEmptyFile(kit)) {
            return Optional.of(ExecutableKit.IS_EMPTY);
        }
        if (kit instanceof ExecutableKit executable && executable.verbs().isExitCode3Ambiguous()) {
            return Optional.of(
                    "has exit code 3, which makes its check unknown while the service's processes run, and failed otherwise. "
                            + executable.adviceOnExitCode3());
        }

        if (kit instanceof ExecutableKit executable && executable.verbs().areUnknown()) {
            return Optional.of("may not understand its first argument, which is restore, remove, quickCheck or recover."
                    + " Next: handle these, or start, stop and status, in: case \"$1\" in;"
                    + " or if it passes them on, add verbs = ark or verbs = init to "
                    + ExecutableKit.description(source));
        }
        if (Stream.of(Ability.QUICK_CHECK, Ability.FENCE, Ability.NODE_CHECK, Ability.EXTERNAL)
                .anyMatch(kit.abilities()::contains)) {
            return Optional.empty();
        }
        return Optional.of("has no check, so a dead service stays in service, and a failed stop goes unnoticed. Next: "
                + howToAddCheck(kit, source));
    }

    private static String howToAddCheck(RecoveryKit kit, Path source) {
        if (kit instanceof ExecutableKit && !Files.isDirectory(source)) {
            return "add the verb status, which exits with 0 only while the service runs";
        }
        String line = Files.isDirectory(source)
                ? "the executable quickCheck"
                : source.toString().endsWith(".py") ? "def quick_check(ctx)" : "export function quickCheck(ctx)";
        return "add " + line
                + otherCheck(source).map(name -> "; ark does not call " + name).orElse("");
    }

    /** The name of a function or file that is probably meant to be the check. */
    private static Optional<String> otherCheck(Path source) {
        try (Stream<String> lines = Files.isDirectory(source)
                ? Files.list(source).map(file -> String.valueOf(file.getFileName()))
                : Files.lines(source, StandardCharsets.ISO_8859_1)) {
            return lines.flatMap(line -> OTHER_CHECK.matcher(line.strip()).results())
                    .map(found -> String.valueOf(found.group(1)))
                    .findFirst();
        } catch (IOException gone) {
            return Optional.empty(); // the next scan reports that
        }
    }
}

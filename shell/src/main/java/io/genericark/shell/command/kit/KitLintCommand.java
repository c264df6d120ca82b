package io.genericark.shell.command.kit;

import io.genericark.authoring.KitChoice;
import io.genericark.authoring.lint.Lint;
import io.genericark.authoring.lint.LintFinding;
import io.genericark.core.Severity;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.KitLintText;
import io.genericark.shell.session.Exit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lint",
        description = {
            "Checks kits without running them, and reports problems with file and line.",
            "Exit code 1 if there are errors; with --strict, also if there are warnings."
        })
final class KitLintCommand extends Subcommand implements Callable<Integer> {
    private record Linted(int kits, List<LintFinding> findings) {}

    @Parameters(
            paramLabel = "KIT",
            arity = "0..*",
            completionCandidates = LocalKits.Names.class,
            description = "names or files; default: all")
    private List<String> names = new ArrayList<>();

    @Option(names = "--strict", description = "treat warnings as errors")
    private boolean strict;

    @Mixin
    private LocalKits kits = new LocalKits();

    @Override
    public Integer call() throws InterruptedException {
        var sources = sources();
        var findings = new ArrayList<LintFinding>();
        sources.forEach((source, ready) ->
                findings.addAll(Lint.of(ready, Path.of(source)).orElseThrow()));
        if (!names.isEmpty()) {
            sources.keySet().stream()
                    .filter(source -> !names.contains(source))
                    .forEach(source -> printErr("checked {}", source));
        }
        var linted = new Linted(sources.size(), findings);
        print(
                () -> findings.stream().map(f -> KitLintText.finding(f, page())).collect(Collectors.joining())
                        + KitLintText.summary(linted.kits(), findings),
                () -> Json.document("ark.kit-lint/1", linted),
                () -> findings.stream().map(LintFinding::file).distinct().toList());
        return findings.stream().anyMatch(this::counts) ? Exit.FAILED.code() : Exit.OK.code();
    }

    private boolean counts(LintFinding finding) {
        return finding.severity() == Severity.ERROR || (strict && finding.severity() == Severity.WARNING);
    }

    /** Each kit's file or directory, with the result of loading the kits there. */
    private Map<String, FromHost.Ready> sources() throws InterruptedException {
        var sources = new LinkedHashMap<String, FromHost.Ready>();
        var places = names.isEmpty()
                ? kits.ofNode(ark())
                : names.stream().map(name -> kits.of(name, ark())).toList();
        if (places.isEmpty()) {
            var ready = kits.all().load(Set.of());
            Stream.concat(
                            ready.kits().stream().map(KitInfo::source),
                            ready.refused().stream().map(RefusedFile::file))
                    .sorted()
                    .forEach(source -> sources.put(source, ready));
            return sources;
        }
        var loaded = new LinkedHashMap<LocalKits.Place, FromHost.Ready>();
        for (var place : places) {
            var directories = new LocalKits.Place("", place.scripts(), place.plugins());
            var ready = loaded.get(directories);
            if (ready == null) {
                ready = directories.load(places.stream()
                        .filter(other -> other.scripts().equals(place.scripts())
                                && other.plugins().equals(place.plugins()))
                        .map(LocalKits.Place::kit)
                        .collect(Collectors.toSet()));
                loaded.put(directories, ready);
            }
            sources.put(source(ready, place), ready);
        }
        return sources;
    }

    private static String source(FromHost.Ready ready, LocalKits.Place place) {
        return KitChoice.find(ready, place.kit())
                .map(KitInfo::source)
                .or(() -> KitChoice.refused(ready, place.kit()).map(RefusedFile::file))
                .orElseThrow(() -> LocalKits.missing(
                        KitChoice.whyNot(ready, place.kit(), place.scripts(), place.plugins()),
                        "ark kit new " + KitChoice.bare(place.kit())));
    }
}

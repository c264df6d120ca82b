package io.genericark.shell.command.kit;

import io.genericark.authoring.Scratch;
import io.genericark.authoring.conformance.Conformance;
import io.genericark.authoring.conformance.ContractTest;
import io.genericark.authoring.conformance.ContractTests;
import io.genericark.authoring.conformance.JUnitXml;
import io.genericark.authoring.conformance.Result;
import io.genericark.authoring.conformance.Result.Verdict;
import io.genericark.authoring.conformance.Subject;
import io.genericark.core.Message;
import io.genericark.kitclient.protocol.Python;
import io.genericark.process.Platform;
import io.genericark.shell.command.common.Format;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.ParameterNames;
import io.genericark.shell.render.KitTestText;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "test",
        description = {
            "Tests whether a kit keeps its promises. Starts a kit-host of its own; needs no cluster.",
            "Not a dry run: it restores, kills and removes a resource with these parameters, several times."
        })
final class KitTestCommand extends Subcommand implements Callable<Integer> {
    /** Completion candidates: the names of the contract tests. */
    static final class PromiseNames extends TreeSet<String> {
        private static final long serialVersionUID = 1;

        PromiseNames() {
            super(ContractTests.names());
        }
    }

    private record Tested(String kit, List<Result> results) {}

    @Parameters(paramLabel = "KIT", completionCandidates = LocalKits.Names.class, description = "kit name or file")
    private String kit = "";

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            completionCandidates = ParameterNames.class,
            description = "a parameter of the resource; may be repeated")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Option(
            names = "--second",
            paramLabel = "NAME=VALUE",
            description = "a parameter in which a second resource of the kit differs, for the test side-by-side; may be"
                    + " repeated. Default: another port")
    private Map<String, String> second = new LinkedHashMap<>();

    @Option(names = "--id", paramLabel = "ID", description = "the id that the kit uses for the resource")
    private String id = "";

    @Option(
            names = "--only",
            paramLabel = "PROMISE",
            completionCandidates = PromiseNames.class,
            description = "test only this promise; may be repeated")
    private List<String> only = new ArrayList<>();

    @Option(
            names = "--break",
            paramLabel = "COMMAND",
            description = "a shell command that makes the service fail; default: kill its processes")
    private @Nullable String breaking;

    @Option(
            names = "--pid-file",
            paramLabel = "FILE",
            description = "file with the pid of the process to kill, if its environment does not identify it")
    private @Nullable Path pidFile;

    @Option(
            names = "--hinder",
            paramLabel = "COMMAND",
            description = "a shell command after which only the next restore may fail, for the test hindered; it is not"
                    + " undone")
    private @Nullable String hindering;

    @Option(names = "--junit", paramLabel = "FILE", description = "also write the results to this file, as JUnit XML")
    private @Nullable Path junit;

    @Option(
            names = "--secrets",
            paramLabel = "DIR",
            description = "secrets that the kit may use, one file each; default: ./secrets")
    private Path secrets = Path.of("secrets");

    @Option(
            names = "--python",
            paramLabel = "WHICH",
            description = "runtime for Python kits: graalpy, system (python3) or auto, as ark.kits.python on a node")
    private Python python = Python.AUTO;

    @Mixin
    private LocalKits kits = new LocalKits();

    @Override
    public Integer call() throws InterruptedException {
        if (Platform.isWindows()) {
            throw Exit.REFUSED.failure(
                    "ark kit test is not supported on Windows: it breaks kits with the signals and programs of Linux. Next: ark kit lint {}, and ark kit run",
                    kit);
        }
        var place = kits.of(kit, ark());
        var results = results(place, chosen());
        write(place.kit(), results);
        print(
                () -> KitTestText.summary(place.kit(), results),
                () -> Json.document("ark.kit-test/1", new Tested(place.kit(), results)),
                () -> results.stream()
                        .filter(result -> result.verdict() == Verdict.FAIL)
                        .map(Result::name)
                        .toList());
        return results.stream().anyMatch(result -> result.verdict() == Verdict.FAIL)
                ? Exit.FAILED.code()
                : Exit.OK.code();
    }

    private List<ContractTest> chosen() {
        var unknown = only.stream()
                .filter(name -> !ContractTests.names().contains(name))
                .toList();
        if (!unknown.isEmpty()) {
            throw Exit.USAGE.failure(
                    "there is no promise {}; the promises are {}",
                    String.join(", ", unknown),
                    String.join(" ", ContractTests.names()));
        }
        return ContractTests.all().stream()
                .filter(test -> only.isEmpty() || only.contains(test.name()))
                .toList();
    }

    private List<Result> results(LocalKits.Place place, List<ContractTest> promises) throws InterruptedException {
        var subject = new Subject(
                place.kit(),
                id,
                new TreeMap<>(parameters),
                new TreeMap<>(second),
                place.scripts(),
                place.plugins(),
                secrets.toAbsolutePath(),
                shell(breaking),
                Optional.ofNullable(pidFile),
                python,
                shell(hindering));
        try (var scratch = Scratch.make()) {
            return Conformance.run(subject, promises, scratch.directory(), this::show);
        } catch (Conformance.Unusable e) {
            throw LocalKits.missing(String.valueOf(e.getMessage()), "ark kit lint " + kit);
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot start a kit-host: {}", Message.of(e));
        }
    }

    private static List<String> shell(@Nullable String command) {
        return command == null ? List.of() : List.of("/bin/sh", "-c", command);
    }

    /** Prints each result as soon as it is known: a whole test may take minutes. */
    private void show(Result result) {
        if (ark().format() == Format.TABLE) {
            ark().console().show(KitTestText.result(result, page()));
        }
    }

    private void write(String name, List<Result> results) {
        if (junit != null) {
            try {
                Files.writeString(junit, JUnitXml.of(name, results));
            } catch (IOException e) {
                throw Exit.FAILED.failure("{} cannot be written: {}", junit, Message.of(e));
            }
        }
    }
}

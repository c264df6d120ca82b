package io.genericark.shell.command.kit;

import io.genericark.authoring.KitTypes;
import io.genericark.authoring.template.ApiRepository;
import io.genericark.authoring.template.KitTemplate;
import io.genericark.core.Message;
import io.genericark.kitclient.plugins.PluginApi;
import io.genericark.process.Platform;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "new", description = "Creates a working kit from a template, for you to adapt.")
final class KitNewCommand extends Subcommand implements Callable<Integer> {
    private static final Path SCRIPTS = Path.of("scripts");

    private record Made(String kit, String language, List<String> files) {}

    @Parameters(paramLabel = "NAME", description = "letters, digits and '-'")
    private String name = "";

    @Option(names = "--lang", required = true, paramLabel = "LANGUAGE", description = "js, python, executable or java")
    private KitTemplate language = KitTemplate.JS;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "where to create it; default: ./scripts if it exists and the kit is a script, else here")
    private @Nullable Path directory;

    @Override
    public Integer call() {
        if (Platform.isWindows() && language != KitTemplate.JS) {
            throw Exit.REFUSED.failure(
                    "only the template js works on Windows. Next: use --lang js, or see docs/guides/windows.md for batch files");
        }
        var repository = ApiRepository.ofThisInstallation();
        var version = apiVersion(repository);
        var files = write(repository, version.orElse(PluginApi.VERSION + "-SNAPSHOT")).stream()
                .map(Path::toString)
                .toList();
        var made = new Made(name, language.name().toLowerCase(Locale.ROOT), files);
        print(() -> String.join("\n", files) + "\n", () -> Json.document("ark.kit-new/1", made), () -> files);
        if (language == KitTemplate.JAVA && version.isEmpty()) {
            printErr(
                    "warning: {} does not exist, so Maven will not find plugin-api. Next: copy the directory"
                            + " 'maven' of an installation of ark there",
                    repository.directory());
        }
        addTypes(Path.of(files.getFirst()));
        printErr("Next: {}", Message.unstructured(next(files.getFirst())));
        return Exit.OK.code();
    }

    private static Optional<String> apiVersion(ApiRepository repository) {
        try {
            return repository.version();
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot read {}: {}", repository.directory(), e.getMessage());
        }
    }

    private List<Path> write(ApiRepository repository, String version) {
        try {
            return language.write(new KitTemplate.Names(name, version, PluginApi.VERSION, repository), where());
        } catch (FileAlreadyExistsException e) {
            throw Exit.REFUSED.failure(
                    "{} already exists; nothing was written. Next: choose another name, or --dir DIR", e.getMessage());
        } catch (IllegalArgumentException e) {
            throw Exit.USAGE.failure(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot write the kit: {}", e.getMessage());
        }
    }

    private void addTypes(Path kit) {
        try {
            KitTypes.ofThisInstallation()
                    .addTo(kit)
                    .ifPresent(types -> printErr("{} has the types for your editor", types));
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot write the kit: {}", e.getMessage());
        }
    }

    private Path where() {
        if (directory != null) {
            return directory;
        }
        return language != KitTemplate.JAVA && Files.isDirectory(SCRIPTS) ? SCRIPTS : Path.of("");
    }

    private String next(String first) {
        return switch (language) {
            case JS, PYTHON -> (Platform.isWindows() ? "ark kit lint " : "ark kit test ") + first;
            case EXECUTABLE -> "ark kit test " + Path.of(first).getParent();
            case JAVA -> "mvn -f " + first + " package; then see README.md next to it";
        };
    }
}

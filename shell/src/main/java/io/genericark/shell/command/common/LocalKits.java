package io.genericark.shell.command.common;

import io.genericark.authoring.KitChoice;
import io.genericark.authoring.Scratch;
import io.genericark.config.ArkConfig;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Finds the files of kits on this machine: first an author's, in the working directory; then those that the node uses. Works without a node. */
public final class LocalKits {
    /** Where {@code ark plugin install} puts jars by default. */
    private static final Path INSTALLED = Platform.CURRENT.stateDirectory().resolve("plugins");

    /** The scripts directory that the package sets. */
    private static final Path OWN_SCRIPTS = Platform.CURRENT.stateDirectory().resolve("scripts");

    private static final Duration NODE_ANSWERS_WITHIN = Duration.ofSeconds(5);

    @Option(
            names = "--scripts",
            paramLabel = "DIR",
            description = "directory of script kits; default: ./scripts, else the files that the node uses")
    private @Nullable Path scripts;

    @Option(
            names = "--plugins",
            paramLabel = "DIR",
            description =
                    "directory of kit jars; default: ./plugins, else that of this installation or of installed kits")
    private @Nullable Path plugins;

    /** The node's scripts directory; only a guess until its configuration is read. */
    private Path ownScripts = OWN_SCRIPTS;

    private @Nullable SortedMap<String, Path> used;

    /**
     * A kit and the directories that it is loaded from.
     *
     * @param kit its name, or the name of its file
     */
    public record Place(String kit, Path scripts, Path plugins) {
        /**
         * Loads kits of the two directories, including those that cannot be used.
         *
         * @param wanted their names or files; empty for all
         */
        public FromHost.Ready load(Set<String> wanted) throws InterruptedException {
            try {
                return Scratch.kits(scripts, plugins, wanted);
            } catch (TrialHost.Lost e) {
                throw Exit.FAILED.failure("kits of {} cannot be loaded: {}", scripts, Message.of(e));
            } catch (IOException e) {
                throw Exit.FAILED.failure("cannot start a kit-host: {}", Message.of(e));
            }
        }

        public KitInfo find() throws InterruptedException {
            var ready = load(Set.of(kit));
            return KitChoice.find(ready, kit)
                    .orElseThrow(() -> missing(KitChoice.whyNot(ready, kit, scripts, plugins), "ark kit lint " + kit));
        }
    }

    /** @param next what to type, unless the reason has its own advice */
    public static CommandFailure missing(String why, String next) {
        return Exit.NOT_FOUND.failure(
                Diagnostic.hasAdvice(why)
                        ? Message.of("{}", Message.unstructured(why))
                        : Message.of("{}. Next: {}", Message.unstructured(why), Message.unstructured(next)));
    }

    /** The place of a kit, given by its name or file. */
    public Place of(String given, Ark ark) {
        var file = Path.of(given);
        if (isKitFile(file)) {
            return place(String.valueOf(file.getFileName()), file);
        }
        var isAuthors = hasPlugin(Path.of("plugins"), given)
                || Stream.of(Path.of("scripts"), Path.of("")).anyMatch(here -> isAuthors(here) && holds(here, given));
        var ofNode = isAuthors ? null : usedBy(ark).get(KitChoice.bare(given));
        if (ofNode != null) {
            return place(given, ofNode);
        }
        return new Place(
                given,
                searched().stream()
                        .filter(directory -> holds(directory, given))
                        .findFirst()
                        .orElse(scripts().getFirst()),
                withPlugin(plugins(), given));
    }

    /** Whether these are the files that the running node uses. */
    public boolean isUsedByNode(Place place, Ark ark) {
        var file = usedBy(ark).get(KitChoice.bare(place.kit()));
        return file != null && place(place.kit(), file).equals(place);
    }

    private Place place(String kit, Path file) {
        var directory =
                Objects.requireNonNullElse(file.toAbsolutePath().normalize().getParent(), Path.of("/"));
        return isArchive(file)
                ? new Place(kit, directory.resolve(".no-scripts"), directory)
                : new Place(kit, directory, plugins().getFirst());
    }

    /** All kits of the node. None if options or the working directory say where kits are, or if no node answers. */
    public List<Place> ofNode(Ark ark) {
        return isAuthors(Path.of("scripts"))
                ? List.of()
                : usedBy(ark).values().stream()
                        .map(file -> place(String.valueOf(file.getFileName()), file))
                        .toList();
    }

    private static boolean isAuthors(Path directory) {
        return Files.isDirectory(directory)
                && ScriptDirectories.ofThisProgram()
                        .filter(directory.toAbsolutePath().normalize()::equals)
                        .isEmpty();
    }

    /** The file of each kit of the node, also if it was refused. */
    private SortedMap<String, Path> usedBy(Ark ark) {
        if (used == null) {
            used = ask(ark);
        }
        return used;
    }

    private SortedMap<String, Path> ask(Ark ark) {
        var files = new TreeMap<String, Path>();
        if (scripts != null || plugins != null) {
            return files;
        }
        try {
            var list = ark.node().within(NODE_ANSWERS_WITHIN).kits();
            list.unloaded().forEach(kit -> files.put(kit.name(), Path.of(kit.source())));
            list.kits().forEach(kit -> files.put(KitChoice.bare(kit.name()), Path.of(kit.source())));
            list.refused()
                    .forEach(file -> files.putIfAbsent(
                            new RefusedFile(file.source(), file.reason()).kit(), Path.of(file.source())));
        } catch (CommandFailure e) {
            if (e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            if (LocalNode.exists(ark)) {
                ownScripts = LocalNode.config(ark, NodeConfigFile.USUAL)
                        .map(ArkConfig::scriptsDir)
                        .orElse(OWN_SCRIPTS);
                ark.printErr(
                        "warning: the node does not say which files it uses, so {} and the shipped kits are searched: {}",
                        ownScripts,
                        e.message());
            }
        }
        return files;
    }

    /** The directories of script kits and of jars, for all kits. */
    public Place all() {
        return new Place("", scripts().getFirst(), plugins().getFirst());
    }

    /** Whether a script or jar has this name, or it is that of an adapter. Loads nothing, and asks no node. */
    public boolean has(String kit) {
        return kit.matches("(ocf|systemd|service):.+")
                || Stream.concat(searched().stream(), ScriptDirectories.ofThisProgram().stream())
                        .anyMatch(directory -> holds(directory, kit))
                || plugins().stream().anyMatch(directory -> hasPlugin(directory, kit));
    }

    private static boolean isKitFile(Path file) {
        return Files.isDirectory(file) ? Files.exists(FileAccess.CURRENT.program(file, "restore")) : Files.exists(file);
    }

    public static boolean isArchive(Path file) {
        return PluginFiles.isArchive(file.toString());
    }

    private static boolean holds(Path directory, String kit) {
        return names(directory).anyMatch(name -> name.equals(KitChoice.bare(kit)));
    }

    private List<Path> scripts() {
        var directories = candidates(scripts, "scripts", "ark.home", "scripts");
        if (scripts != null || names(ownScripts).findAny().isEmpty()) {
            return directories;
        }
        return Stream.of(directories.stream().filter(LocalKits::isAuthors), Stream.of(ownScripts), directories.stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    /** Where a kit is looked for by its name. */
    private List<Path> searched() {
        return scripts == null ? withHere(scripts(), Path.of("").toAbsolutePath()) : scripts();
    }

    /** Adds the working directory to the search, because {@code kit new} writes there when it has no {@code scripts}. */
    static List<Path> withHere(List<Path> directories, Path here) {
        return Stream.of(
                        Stream.of(here.resolve("scripts")).filter(directories::contains),
                        Stream.of(here),
                        directories.stream())
                .flatMap(each -> each)
                .distinct()
                .toList();
    }

    private List<Path> plugins() {
        var directories = archivesFirst(candidates(plugins, "plugins", "ark.dist", "plugins"));
        return plugins == null && Files.isReadable(INSTALLED)
                ? Stream.concat(directories.stream(), Stream.of(INSTALLED)).toList()
                : directories;
    }

    /** The first directory with a plugin that is called like the kit, as most are; else the first one. */
    static Path withPlugin(List<Path> directories, String kit) {
        return directories.stream()
                .filter(directory -> hasPlugin(directory, kit))
                .findFirst()
                .orElse(directories.getFirst());
    }

    private static boolean hasPlugin(Path directory, String kit) {
        try {
            return new PluginFiles(PluginDirectories.only(directory)).find(kit).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Puts directories with jars or zips first: {@code plugins} of a checkout holds the sources of kits. */
    static List<Path> archivesFirst(List<Path> directories) {
        return Stream.concat(directories.stream().filter(LocalKits::holdsArchives), directories.stream())
                .distinct()
                .toList();
    }

    private static boolean holdsArchives(Path directory) {
        if (!Files.isDirectory(directory)) {
            return false;
        }
        try (var entries = Files.list(directory)) {
            return entries.anyMatch(LocalKits::isArchive);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Path> candidates(@Nullable Path given, String here, String property, String there) {
        if (given != null) {
            return List.of(given.toAbsolutePath().normalize());
        }
        var all = new ArrayList<Path>();
        all.add(Path.of(here).toAbsolutePath());
        Optional.ofNullable(System.getProperty(property))
                .map(home -> Path.of(home).resolve(there).toAbsolutePath())
                .ifPresent(all::add);
        var existing = all.stream().filter(Files::isDirectory).toList();
        return existing.isEmpty() ? all : existing;
    }

    /** The names of files and directories that look like script kits. */
    private static Stream<String> names(Path directory) {
        return KitChoice.scripts(directory).stream();
    }

    /**
     * Completion candidates: the script kits of the default directories. They are read lazily, so that other commands do
     * not pay for it.
     */
    public static final class Names implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return new LocalKits()
                    .searched().stream().flatMap(LocalKits::names).distinct().iterator();
        }
    }
}

package io.genericark.kitclient.plugins;

import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.Attributes;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.pf4j.PluginDependency;

/**
 * The jar and zip files of a node. An installed one replaces one with the same id that came with the program. All changes are renames, so that
 * a kit-host that starts at any moment, even after a crash, finds each file complete: the old one or the new one.
 *
 * <p>Blocks on the file system. For one caller at a time.
 */
public final class PluginFiles {

    private static final String DISABLED = ".disabled";
    private static final String NEW = ".new";
    private static final String OFF = ".off";
    private static final String PROVIDER = "Generic ARK";

    private final Path directory;
    private final Optional<Path> program;

    /** @param directories the plugin directories, which need not exist */
    public PluginFiles(PluginDirectories directories) {
        this.directory = directories.installed();
        this.program = directories.program();
    }

    /** Whether the kit-host loads a plugin file. */
    public enum State {
        ENABLED,
        DISABLED,
        /** Another plugin file with the same id is installed in its place. */
        REPLACED
    }

    /**
     * A jar or zip, as described by its manifest or plugin.properties.
     *
     * @param path the file
     * @param id its name for users; the file's name when none is declared
     * @param version empty when none is declared
     * @param requires the required version of plugin-api; empty when none is declared
     * @param provider who made it; empty when nobody is declared
     * @param needs the ids of the other plugins that it cannot do without
     */
    public record PluginFile(
            Path path, String id, String version, String requires, String provider, List<String> needs, State state) {

        public PluginFile {
            needs = List.copyOf(needs);
        }

        /** The name of the file while it is enabled. */
        public String fileName() {
            return enabled(String.valueOf(path.getFileName()));
        }

        /** The plugin's id and version. */
        public String words() {
            return version.isEmpty() ? id : id + " " + version;
        }

        /** Whether the file names this project as its provider; only its place or its content proves that. */
        public boolean isOfTheProject() {
            return provider.equals(PROVIDER);
        }

        private boolean isCalled(String name) {
            return name.equals(id) || name.equals(fileName()) || name.equals(String.valueOf(path.getFileName()));
        }

        private PluginFile with(State other) {
            return new PluginFile(path, id, version, requires, provider, needs, other);
        }
    }

    /** All files: the installed ones first, each group by name. */
    public List<PluginFile> list() throws IOException {
        List<PluginFile> installed = filesIn(directory);
        List<PluginFile> all = new ArrayList<>(installed);
        if (program.isPresent()) {
            filesIn(program.get()).forEach(file -> all.add(file.with(state(file, installed))));
        }
        return all;
    }

    private State state(PluginFile file, List<PluginFile> installed) {
        if (installed.stream().anyMatch(other -> other.id.equals(file.id))) {
            return State.REPLACED;
        }
        return Files.exists(off(file)) ? State.DISABLED : file.state;
    }

    /** Where this node remembers that it does not use a file of the program. */
    private Path off(PluginFile file) {
        return directory.resolve(file.id + OFF);
    }

    /** Whether the file is in the directory of the program, where an upgrade may delete it. */
    public boolean isInProgram(PluginFile file) {
        return program.filter(file.path::startsWith).isPresent();
    }

    /** Whether an upgrade of the program brings the file again. Others were copied to its directory by users. */
    public boolean cameWithProgram(PluginFile file) {
        return isInProgram(file) && file.isOfTheProject();
    }

    /** The file that is used again once this one is uninstalled. */
    public Optional<PluginFile> replacedBy(PluginFile file) throws IOException {
        return list().stream()
                .filter(other ->
                        other.state == State.REPLACED && other.id.equals(file.id) && !other.path.equals(file.path))
                .findFirst();
    }

    private static List<PluginFile> filesIn(Path from) throws IOException {
        if (!Files.isDirectory(from)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(from)) {
            return files.filter(file -> isArchive(file.toString()) || isArchive(enabled(file.toString())))
                    .sorted()
                    .map(PluginFiles::read)
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Finds a file by its id or by its file name. */
    public Optional<PluginFile> find(String name) throws IOException {
        return list().stream().filter(file -> file.isCalled(name)).findFirst();
    }

    /** The enabled plugins that a file cannot do without, directly or not. */
    public List<PluginFile> neededBy(PluginFile file) throws IOException {
        List<PluginFile> left = new ArrayList<>(list());
        left.removeIf(other -> other.state != State.ENABLED || other.id.equals(file.id));
        List<PluginFile> found = new ArrayList<>(List.of(file));
        for (int next = 0; next < found.size(); next++) {
            List<String> needs = found.get(next).needs;
            left.stream().filter(other -> needs.contains(other.id)).forEach(found::add);
            left.removeAll(found);
        }
        return found.subList(1, found.size());
    }

    /** Reads the description of a jar or zip; without one, the file name is the id. */
    public static PluginFile read(Path path) {
        String name = String.valueOf(path.getFileName());
        State state = name.endsWith(DISABLED) ? State.DISABLED : State.ENABLED;
        String own = enabled(name);
        try (ZipFile zip = new ZipFile(path.toFile())) {
            Optional<PluginFile> said = ofProperties(zip, path, state);
            return said.isPresent() ? said.get() : ofManifest(zip, path, state);
        } catch (IOException damaged) {
            return new PluginFile(path, own, "", "", "", List.of(), state);
        }
    }

    private static Optional<PluginFile> ofProperties(ZipFile zip, Path path, State state) throws IOException {
        ZipEntry entry = zip.getEntry("plugin.properties");
        if (entry == null) {
            return Optional.empty();
        }
        Properties said = new Properties();
        try (InputStream in = Objects.requireNonNull(zip.getInputStream(entry), "an existing entry")) {
            said.load(in);
        }
        return Optional.of(new PluginFile(
                path,
                property(said, "plugin.id").orElse(enabled(String.valueOf(path.getFileName()))),
                property(said, "plugin.version").orElse(""),
                property(said, "plugin.requires").orElse(""),
                property(said, "plugin.provider").orElse(""),
                needs(property(said, "plugin.dependencies").orElse("")),
                state));
    }

    private static List<String> needs(String dependencies) {
        return Stream.of(dependencies.split(",", -1))
                .filter(text -> !text.isBlank())
                .map(text -> new PluginDependency(text.strip()))
                .filter(needed -> !needed.isOptional())
                .map(PluginDependency::getPluginId)
                .toList();
    }

    private static Optional<String> property(Properties said, String name) {
        return Optional.ofNullable(said.getProperty(name));
    }

    private static PluginFile ofManifest(ZipFile zip, Path path, State state) throws IOException {
        Attributes said = new Attributes();
        for (String place : List.of("META-INF/MANIFEST.MF", "classes/META-INF/MANIFEST.MF")) {
            ZipEntry entry = zip.getEntry(place);
            if (entry != null) {
                try (InputStream in = zip.getInputStream(entry)) {
                    said.putAll(new Manifest(in).getMainAttributes());
                }
            }
        }
        return new PluginFile(
                path,
                attribute(said, "Plugin-Id", enabled(String.valueOf(path.getFileName()))),
                attribute(said, "Plugin-Version", ""),
                attribute(said, "Plugin-Requires", ""),
                attribute(said, "Plugin-Provider", ""),
                needs(attribute(said, "Plugin-Dependencies", "")),
                state);
    }

    private static String attribute(Attributes attributes, String name, String otherwise) {
        String value = attributes.getValue(name);
        return value == null ? otherwise : value;
    }

    /** Copies a file into the directory under its own name. */
    public PluginFile install(PluginFile from) throws IOException {
        Files.createDirectories(directory);
        Path target = directory.resolve(from.fileName());
        return placed(from, target);
    }

    /** Replaces a file with another, which keeps its own name and is enabled. A file of the program stays where it is. */
    public PluginFile replace(PluginFile old, PluginFile from) throws IOException {
        if (isInProgram(old)) {
            PluginFile installed = install(from);
            Files.deleteIfExists(off(old));
            return installed;
        }
        Path loaded = directory.resolve(old.fileName());
        if (old.state == State.DISABLED) {
            rename(old.path, loaded);
        }
        placed(from, loaded); // first under the old name, so that there is always exactly one
        Path named = directory.resolve(from.fileName());
        if (!named.equals(loaded)) {
            rename(loaded, named);
        }
        return read(named);
    }

    private static PluginFile placed(PluginFile from, Path target) throws IOException {
        Path whole = target.resolveSibling(target.getFileName() + NEW);
        Files.copy(from.path, whole, StandardCopyOption.REPLACE_EXISTING);
        FileAccess.CURRENT.force(whole);
        rename(whole, target);
        return read(target);
    }

    /** Enables the file: kit-hosts load it from now on. Repeatable. */
    public PluginFile enable(PluginFile file) throws IOException {
        if (isInProgram(file)) {
            Files.deleteIfExists(off(file));
        }
        Path target = file.path.resolveSibling(file.fileName());
        if (!target.equals(file.path)) {
            rename(file.path, target);
        }
        return read(target);
    }

    /** Disables the file without deleting it. Repeatable. */
    public PluginFile disable(PluginFile file) throws IOException {
        if (isInProgram(file)) {
            Files.createDirectories(directory);
            Files.write(off(file), new byte[0]);
            return file.with(State.DISABLED);
        }
        Path target = directory.resolve(file.fileName() + DISABLED);
        if (file.state == State.ENABLED) {
            rename(file.path, target);
        }
        return read(target);
    }

    /** Deletes the file. Repeatable. */
    public void uninstall(PluginFile file) throws IOException {
        Files.deleteIfExists(file.path);
    }

    /** Deletes the unpacked content of zips that no longer exist. Call only when no older kit-host runs. */
    public void clean() throws IOException {
        List<Path> needed = new ArrayList<>();
        for (PluginFile file : filesIn(directory)) {
            needed.add(UnpackedZip.place(directory.resolve(file.fileName()), ContentHash.of(file.path)));
        }
        UnpackedZip.clean(directory, needed);
    }

    private static void rename(Path from, Path to) throws IOException {
        FileAccess.CURRENT.move(from, to);
        FileAccess.CURRENT.force(to.resolveSibling(""));
    }

    /** Whether a file with this name is a kit jar or zip. */
    public static boolean isArchive(String name) {
        return name.endsWith(".jar") || name.endsWith(".zip");
    }

    private static String enabled(String name) {
        return name.endsWith(DISABLED) ? name.substring(0, name.length() - DISABLED.length()) : name;
    }
}

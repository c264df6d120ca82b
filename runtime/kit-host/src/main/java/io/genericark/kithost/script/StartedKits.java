package io.genericark.kithost.script;

import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.scripts.KitSources;
import io.genericark.kithost.files.Snapshots;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import io.genericark.text.WrittenCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last version of each of the node's own script kits that has started a service here, so that an operator can go back to it. A passed
 * check proves nothing about an edited {@code restore}, so these copies outlast those of {@link KeptKits}. Thread-safe; blocks.
 */
public final class StartedKits {
    private static final String UNFINISHED = ".new";

    private final Path directory;
    private final Path scripts;

    /**
     * Reads nothing yet.
     *
     * @param directory holds one directory for each kit; created when needed
     * @param scripts the node's scripts directory
     */
    public StartedKits(Path directory, Path scripts) {
        this.directory = directory.toAbsolutePath().normalize();
        this.scripts = scripts.toAbsolutePath().normalize();
    }

    /** Whether a version of this kit is known to have started a service. */
    private boolean has(String kit) {
        return Files.isDirectory(copyOf(kit));
    }

    /** Records that this version has started a service. Ignores jars and shipped kits. Idempotent. */
    public synchronized void remember(KeptKit version) throws IOException {
        Path entry = version.entry();
        if (version.isJar() || !Files.exists(scripts.resolve(String.valueOf(entry.getFileName())))) {
            return;
        }
        Path root = entry.resolveSibling("");
        List<Path> files = files(entry, version.ownFiles());
        if (isRemembered(version.name(), root, files)) {
            return;
        }
        Path unfinished = directory.resolve(UNFINISHED);
        Snapshots.delete(unfinished);
        Files.createDirectories(unfinished);
        for (Path file : files) {
            Snapshots.copyOne(file, unfinished.resolve(root.relativize(file)));
        }
        Snapshots.delete(copyOf(version.name()));
        Files.move(unfinished, copyOf(version.name()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** What to tell an operator when the installed version has failed to start; empty if it has started before, or there is no other. */
    public synchronized Optional<String> wayBack(String kit, InstalledKit installed) throws IOException {
        if (!scripts.equals(installed.entry().getParent()) || installed.isJar()) {
            return Optional.empty();
        }
        String name = String.valueOf(installed.entry().getFileName());
        Path root = installed.runsInPlace() ? scripts : installed.snapshot();
        if (isRemembered(kit, root, files(root.resolve(name), installed.own().names()))) {
            return Optional.empty();
        }
        String untried = "This version of kit " + kit + " has never started the service on this node. ";
        if (Files.exists(copyOf(kit).resolve(name))) {
            return Optional.of(untried + "To go back to the last one that did, run here: " + command(kit, copyOf(kit)));
        }
        return replacedByLastPush(kit)
                .map(replaced -> untried + "If a push is the cause, undo it here: " + command(kit, replaced));
    }

    private Optional<Path> replacedByLastPush(String kit) throws IOException {
        Path pushes = scripts.resolve(".replaced").resolve(kit);
        if (!Files.isDirectory(pushes)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(pushes)) {
            return all.map(push -> String.valueOf(push.getFileName()))
                    .filter(number -> number.matches("[0-9]{1,18}"))
                    .max(Comparator.comparingLong(Long::parseLong))
                    .map(pushes::resolve);
        }
    }

    private String command(String kit, Path copy) {
        String copying = Platform.isWindows()
                ? "xcopy /e /y \"" + copy + "\" \"" + scripts + "\""
                : new WrittenCommand("cp", "-rf", copy + "/.", scripts.toString()).toString();
        return copying + " && ark kit push " + kit;
    }

    private boolean isRemembered(String kit, Path root, List<Path> files) {
        return has(kit) && ContentHash.ofAll(copyOf(kit)).equals(ContentHash.of(root, files));
    }

    /** The files of the kit in this entry. Executables have no {@code own} files, and a stored copy may not list them. */
    private static List<Path> files(Path entry, List<String> own) throws IOException {
        if (Files.isDirectory(entry)) {
            return Snapshots.files(entry);
        }
        if (!own.isEmpty()) {
            return own.stream().map(entry::resolveSibling).toList();
        }
        return ExecutableKit.isOne(entry)
                ? Stream.of(entry, ExecutableKit.description(entry))
                        .filter(Files::exists)
                        .toList()
                : List.copyOf(new KitSources(entry).all(_ -> false));
    }

    private Path copyOf(String kit) {
        return directory.resolve(FileAccess.CURRENT.nameFor(kit));
    }
}

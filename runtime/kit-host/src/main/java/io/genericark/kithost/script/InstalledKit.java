package io.genericark.kithost.script;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.OwnFiles;
import io.genericark.kithost.jar.JarKits;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A script kit as the scripts directory has it now, or the kit of a jar as it was loaded.
 *
 * @param entry its file or directory
 * @param snapshot the copy of the scripts directory that has its last good version; for a jar, the file that was loaded
 * @param hash of that version
 * @param own its files, if it is in JavaScript or Python
 * @param key differs for each version that could behave differently
 * @param kit empty when its executables cannot be used as they are
 * @param problem why not
 */
public record InstalledKit(
        Path entry, Path snapshot, String hash, OwnFiles own, String key, Optional<RecoveryKit> kit, String problem) {

    static InstalledKit ofFunctions(FoundKit found, Path snapshot) {
        return new InstalledKit(
                Path.of(found.source()),
                snapshot,
                found.hash(),
                found.own(),
                found.ownHash(),
                Optional.of(found.kit()),
                "");
    }

    /** The kit of a jar. */
    public static InstalledKit ofJar(JarKits.LoadedJar jar) {
        return ofFunctions(jar.found(), jar.archive());
    }

    /** Executables run in place, so they are read now: the last scan of the directory may be a second old. Blocks. */
    static InstalledKit ofExecutables(FoundKit found, Path snapshot, Children children, @Nullable InstalledKit before) {
        Path entry = Path.of(found.source());
        String problem;
        try {
            String key = Programs.stamp(entry);
            Optional<RecoveryKit> known = before != null && before.key.equals(key) ? before.kit : Optional.empty();
            RecoveryKit kit = known.isPresent() ? known.get() : load(entry, children);
            if (!ExecutableKit.isTruncated(found.kit(), kit)) {
                return new InstalledKit(entry, snapshot, found.hash(), found.own(), key, Optional.of(kit), "");
            }
            problem = entry + " is empty";
        } catch (NoSuchFileException e) {
            problem = e.getFile() + " is missing";
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            problem = String.valueOf(e.getMessage());
        }
        return new InstalledKit(entry, snapshot, found.hash(), found.own(), found.hash(), Optional.empty(), problem);
    }

    private static RecoveryKit load(Path entry, Children children) {
        if (Files.isDirectory(entry)) {
            return ExecutableKit.load(entry, children);
        }
        if (!ExecutableKit.isOne(entry)) {
            throw new IllegalArgumentException(
                    "it is not executable; run " + FileAccess.CURRENT.howToMakeExecutable(entry));
        }
        return ExecutableKit.loadFile(entry, children);
    }

    /** Whether the kit is a jar or zip. */
    boolean isJar() {
        return PluginFiles.isArchive(entry.toString()) && !Files.isDirectory(snapshot);
    }

    /** Whether the kit runs from the scripts directory itself. */
    public boolean runsInPlace() {
        return kit.filter(ExecutableKit.class::isInstance).isPresent();
    }

    /** The names of its optional functions or files. */
    static SortedSet<String> parts(RecoveryKit kit, Path entry) {
        SortedSet<String> parts = new TreeSet<>();
        KitAction.FUNCTIONS.stream()
                .filter(action ->
                        action.ability().filter(kit.abilities()::contains).isPresent())
                .forEach(action -> parts.add(action.word()));
        if (ExecutableKit.hasProgram(entry, "letgo")) {
            parts.add("letgo");
        }
        return parts;
    }

    /**
     * Why it must not replace the version in service; empty when it may be tried. Blocks.
     *
     * @throws InterruptedException when the action was stopped
     */
    public Optional<String> objection(KeptKit inService) throws InterruptedException {
        if (kit.isEmpty()) {
            return Optional.of(problem);
        }
        SortedSet<String> lost = new TreeSet<>(inService.parts());
        lost.removeAll(parts(kit.get(), entry));
        if (!lost.isEmpty()) {
            return Optional.of(entry + " has lost " + String.join(" and ", lost));
        }
        return runsInPlace() ? Programs.syntaxError(entry) : Optional.empty();
    }
}

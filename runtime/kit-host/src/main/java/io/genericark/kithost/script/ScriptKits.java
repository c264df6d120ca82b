package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.FileWarning;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FileName;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.Snapshots;
import io.genericark.kithost.files.TreeStamp;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The kits of a scripts directory. A kit is a directory with one of the executables, an executable file, or a JavaScript or
 * Python file with one of the functions. Other files and directories are helpers. Names that start with a dot are ignored.
 *
 * <p>Changed files are loaded again from a copy of the directory, while running actions continue with the previous copy. A file
 * that can no longer be loaded is refused, and its last good version stays in use. Loading that timed out is retried after
 * growing pauses. Entries are loaded one after the other, but an action need not wait for others than its own: see {@link #loadAhead}.
 *
 * <p>Thread-safe; blocks while files are read and scripts describe themselves.
 */
public final class ScriptKits {

    /** Whose kits these are. That decides which helpers a hash covers. */
    enum Origin {
        OWN,
        SHIPPED
    }

    private final Origin origin;
    private final Path directory;
    private final Predicate<Path> isWanted;
    private final Snapshots snapshots;
    private final ScriptLoader loader;
    private final Map<String, LoadedScript> loaded = new ConcurrentSkipListMap<>();
    private final Children children;
    private final ScriptWarnings warnings;
    private final Map<String, InstalledKit> executables = new ConcurrentHashMap<>();
    /** Does not change during a load, which an action must not wait for. */
    private volatile List<LoadedScript> published = List.of();

    private volatile Optional<RefusedFile> unreadable = Optional.empty();
    private volatile TreeStamp seen = TreeStamp.NONE;
    private volatile Again again = Again.NEVER;

    /** The scan in progress. Guarded, like the snapshots, by their lock. */
    private @Nullable Scan scan;

    /** One copy of the directory, from which each entry is loaded once, by the thread that needs it first. */
    private final class Scan {
        private final TreeStamp stamp;
        private final Path copy;
        private final Map<Path, FutureTask<LoadedScript>> loads = new ConcurrentHashMap<>();

        Scan(TreeStamp stamp, Path copy) {
            this.stamp = stamp;
            this.copy = copy;
        }

        /** The task that loads an entry. Running it again does nothing. */
        FutureTask<LoadedScript> load(Path entry) {
            return loads.computeIfAbsent(
                    entry, _ -> new FutureTask<>(() -> rescan(entry, copy, loaded.get(name(entry)))));
        }
    }

    /** When to retry files whose loading timed out; {@code at} by {@link System#nanoTime}. */
    private record Again(long at, Duration pause) {
        static final Again NEVER = new Again(0, Duration.ZERO);
        private static final Duration FIRST = Duration.ofSeconds(2);
        private static final Duration LONGEST = Duration.ofMinutes(5);

        Again next() {
            Duration longer = pause.isZero() ? FIRST : pause.multipliedBy(2);
            Duration bounded = longer.compareTo(LONGEST) < 0 ? longer : LONGEST;
            return new Again(System.nanoTime() + bounded.toNanos(), bounded);
        }

        boolean isDue() {
            return !pause.isZero() && System.nanoTime() - at >= 0;
        }
    }

    /** Loads only the entries that {@code isWanted} accepts. {@link #reload} makes it ask again. */
    public ScriptKits(Path directory, Children children, Python python, Path work, Predicate<Path> isWanted) {
        this(directory, children, python, work, isWanted, Origin.OWN);
    }

    ScriptKits(Path directory, Children children, Python python, Path work, Predicate<Path> isWanted, Origin origin) {
        this.origin = origin;
        this.directory = directory.toAbsolutePath().normalize();
        this.isWanted = isWanted;
        this.snapshots = new Snapshots(this.directory, work);
        this.children = children;
        this.warnings = new ScriptWarnings(python);
        this.loader = new ScriptLoader(this.directory, children, python);
    }

    /** Whether something has changed since the last load, or must be retried. Cheap: reads no file. */
    public boolean hasChanged() {
        try {
            return again.isDue() || !TreeStamp.of(directory).equals(seen);
        } catch (IOException e) {
            return unreadable.isEmpty(); // so that the next load reports the problem, once
        }
    }

    /**
     * Loads what has changed, and passes on all kits.
     *
     * @param found receives each kit
     * @param refused receives each entry that looks like a kit but cannot be used
     */
    public synchronized void load(Consumer<FoundKit> found, Consumer<RefusedFile> refused) {
        if (hasChanged()) {
            read();
        }
        published = List.copyOf(loaded.values());
        unreadable.ifPresent(refused);
        loaded.values().forEach(each -> {
            each.kit().ifPresent(found);
            each.refusal()
                    .ifPresent(why -> refused.accept(new RefusedFile(each.source(), why, each.cause(), List.of())));
        });
    }

    /** What the last load has found that may not do what its author meant. */
    public List<FileWarning> warnings() {
        return warnings.of(published);
    }

    boolean isRetryDue() {
        return again.isDue();
    }

    /** The next load reads the directory, even if it has not changed. */
    synchronized void reload() {
        seen = TreeStamp.NONE;
    }

    /** The script kit of this name that the last load has found, as it is now. */
    public Optional<InstalledKit> installed(String name) {
        return installed(name, published);
    }

    /**
     * Loads the entries that may hold this kit without waiting for the others, on threads of their own. The next {@link #load} uses the result.
     * Only that knows which files are helpers, so it may give the kit another hash.
     *
     * @return empty unless exactly one entry has the kit, and it can be used as it is
     * @throws InterruptedException when the action was stopped; loading goes on
     */
    public Optional<InstalledKit> loadAhead(String kit) throws InterruptedException {
        List<LoadedScript> found = new ArrayList<>();
        try {
            for (Path entry : entries(each -> mayHold(each, kit))) {
                FutureTask<LoadedScript> load = currentScan().load(entry);
                Thread.ofPlatform().name("load." + kit).daemon().start(load);
                found.add(result(load));
            }
        } catch (IOException reportedByLoad) {
            return Optional.empty();
        }
        found.removeIf(script -> script.kit().isEmpty());
        return found.size() == 1 ? installed(kit, found).filter(now -> now.kit().isPresent()) : Optional.empty();
    }

    /** An entry that is named like this kit, loaded or not. */
    public Optional<Path> entryFor(String kit) {
        try {
            return entries(entry -> mayHold(entry, kit)).stream().findFirst();
        } catch (IOException reportedByLoad) {
            return Optional.empty();
        }
    }

    private static boolean mayHold(Path entry, String kit) {
        return name(entry).equals(kit)
                || name(entry).replaceFirst("\\.[^.]+$", "").equals(kit);
    }

    private Scan currentScan() throws IOException {
        synchronized (snapshots) {
            TreeStamp now = TreeStamp.of(directory);
            if (scan == null || !scan.stamp.equals(now)) {
                scan = new Scan(now, snapshots.take());
            }
            return scan;
        }
    }

    private static LoadedScript result(FutureTask<LoadedScript> load) throws InterruptedException {
        try {
            return load.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot load a script: " + e.getCause(), e);
        }
    }

    private Optional<InstalledKit> installed(String name, List<LoadedScript> scripts) {
        for (LoadedScript script : scripts) {
            FoundKit found = script.kit().orElse(null);
            if (found != null && found.kit().descriptor().name().equals(name)) {
                if (!(found.kit() instanceof ExecutableKit)) {
                    return Optional.of(InstalledKit.ofFunctions(found, script.copy()));
                }
                InstalledKit now =
                        InstalledKit.ofExecutables(found, script.copy(), children, executables.get(found.source()));
                executables.put(found.source(), now);
                return Optional.of(now);
            }
        }
        return Optional.empty();
    }

    private void read() {
        try {
            seen = TreeStamp.of(directory); // the next check sees later changes
            refresh();
            unreadable = Optional.empty();
        } catch (IOException e) {
            String why = "the directory cannot be read, so its previous kits stay in use: " + e;
            unreadable = Optional.of(new RefusedFile(directory.toString(), why));
        } catch (InterruptedException e) {
            seen = TreeStamp.NONE; // the next load continues
            Thread.currentThread().interrupt();
        }
    }

    private void refresh() throws IOException, InterruptedException {
        Scan current = currentScan();
        Path copy = current.copy;
        List<Path> entries = entries(isWanted);
        loaded.keySet().retainAll(entries.stream().map(ScriptKits::name).toList());
        for (Path entry : entries) {
            FutureTask<LoadedScript> load = current.load(entry);
            load.run();
            // loaded ahead, it may not have known the result of the scan before
            loaded.put(name(entry), result(load).after(loaded.get(name(entry))));
        }
        for (Path entry : entries) {
            if (!isUndecided(entry)) {
                rescan(entry, copy); // now with the helpers, which are part of the versions of kits
            }
        }
        again = loaded.values().stream().anyMatch(LoadedScript::undecided) ? again.next() : Again.NEVER;
        synchronized (snapshots) {
            if (scan == current) { // a newer scan may be loading files; its refresh closes the old ones
                scan = null;
                loader.closeAllBut(loaded.values().stream()
                        .flatMap(script -> script.kit().stream())
                        .map(FoundKit::kit)
                        .toList());
            }
            snapshots.keep(loaded.values().stream().map(LoadedScript::copy).toList());
        }
    }

    private boolean isUndecided(Path entry) {
        LoadedScript known = loaded.get(name(entry));
        return known != null && known.undecided();
    }

    /** Loads an entry if it has changed. */
    private void rescan(Path entry, Path copy) {
        LoadedScript before = loaded.get(name(entry));
        loaded.put(name(entry), rescan(entry, copy, before));
    }

    private LoadedScript rescan(Path entry, Path copy, @Nullable LoadedScript before) {
        Optional<String> unnamed = FileName.problem(entry);
        if (unnamed.isPresent()) {
            return LoadedScript.refused(entry.toString(), copy, LoadedScript.Version.NONE, unnamed.get());
        }
        try {
            LoadedScript.Version version = origin == Origin.SHIPPED
                    ? loader.shippedVersion(entry, copy)
                    : loader.version(entry, copy, this::isHelper);
            if (before != null && before.isStill(version)) {
                return before;
            }
            return before != null && before.copy().equals(copy)
                    ? before.with(version)
                    : loader.load(entry, copy, version).after(before);
        } catch (IOException | UncheckedIOException e) {
            return LoadedScript.refused(
                            entry.toString(), copy, LoadedScript.Version.NONE, "it cannot be read: " + e.getMessage())
                    .after(before);
        }
    }

    /** Whether a file directly below the directory is known not to be a kit, so that kits may import it. A trial takes all other files for helpers. */
    private boolean isHelper(String name) {
        LoadedScript known = loaded.get(name);
        return known == null ? !isWanted.test(directory.resolve(name)) : known.isHelper();
    }

    private List<Path> entries(Predicate<Path> which) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !name(entry).startsWith("."))
                    .filter(which)
                    .sorted()
                    .toList();
        }
    }

    private static String name(Path entry) {
        return String.valueOf(entry.getFileName());
    }
}

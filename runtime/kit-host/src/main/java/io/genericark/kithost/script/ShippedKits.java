package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kitclient.protocol.UnloadedKit;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.TreeStamp;
import io.genericark.text.SourceCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The script kits that came with the program. Loading a kit starts a script engine, so only the kits that were requested are loaded. Version and
 * summary of the others are read from their text: each shipped kit has them as literals.
 *
 * <p>Thread-safe. {@link #load} blocks.
 */
public final class ShippedKits {
    private static final int CALLS_PER_SCAN = 10;

    private final AtomicInteger calls = new AtomicInteger();
    private final Path directory;
    private final ScriptKits scripts;
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private volatile Set<String> active = Set.of();
    private volatile TreeStamp seen = TreeStamp.NONE;

    /**
     * @param directory the directory of the shipped kits, which need not exist
     * @param work the directory for copies of it; used only by this process
     */
    public ShippedKits(Path directory, Children children, Python python, Path work) {
        this.directory = directory.toAbsolutePath().normalize();
        this.scripts = new ScriptKits(directory, children, python, work, this::isActive, ScriptKits.Origin.SHIPPED);
    }

    private boolean isActive(Path entry) {
        return ScriptLoader.kitName(entry).filter(active::contains).isPresent();
    }

    /** Includes the kit with this name, if there is one, from the next load on. Returns whether it had not been requested before. */
    public boolean request(String name) {
        return requested.add(name);
    }

    /** Whether files have changed since the last load, or must be retried. Most calls say no without a scan: only an upgrade changes them. */
    public boolean hasChanged() {
        return (calls.incrementAndGet() % CALLS_PER_SCAN == 0 || scripts.isRetryDue())
                && (!stamp().equals(seen) || (!active.isEmpty() && scripts.hasChanged()));
    }

    private TreeStamp stamp() {
        try {
            return TreeStamp.of(directory);
        } catch (IOException reportedByLoad) {
            return TreeStamp.NONE;
        }
    }

    /**
     * Loads the requested kits, and returns the others. A kit whose first load has timed out is among those: nothing is wrong with it.
     *
     * @param isOverridden whether the node has something else under a name; such a kit is left out
     * @param found receives each loaded kit
     * @param refused receives what cannot be used
     */
    public synchronized List<UnloadedKit> load(
            Predicate<String> isOverridden, Consumer<FoundKit> found, Consumer<RefusedFile> refused) {
        seen = stamp();
        List<UnloadedKit> offered = list(refused).stream()
                .filter(kit -> !isOverridden.test(kit.name()))
                .toList();
        Set<String> next = offered.stream()
                .map(UnloadedKit::name)
                .filter(requested::contains)
                .collect(Collectors.toSet());
        boolean differs = !next.equals(active);
        active = next;
        if (differs) {
            scripts.reload();
        }
        Set<String> decided = new HashSet<>();
        Set<String> slow = new HashSet<>();
        if (differs || !next.isEmpty()) {
            scripts.load(
                    kit -> {
                        decided.add(kit.kit().descriptor().name());
                        found.accept(kit);
                    },
                    file -> {
                        if (!file.willBeRetried()) {
                            refused.accept(file);
                        } else if (!decided.contains(file.kit())) {
                            slow.add(file.kit());
                        }
                    });
        }
        return offered.stream()
                .filter(kit -> !next.contains(kit.name()) || slow.contains(kit.name()))
                .toList();
    }

    /** The kit of this name that the last load has loaded, as it is now. */
    public Optional<InstalledKit> installed(String name) {
        return scripts.installed(name);
    }

    /** See {@link ScriptKits#loadAhead}. */
    public Optional<InstalledKit> loadAhead(String name) throws InterruptedException {
        return scripts.loadAhead(name);
    }

    private List<UnloadedKit> list(Consumer<RefusedFile> refused) {
        List<UnloadedKit> kits = new ArrayList<>();
        for (Path entry : entries(refused)) {
            try {
                Optional<String> name = ScriptLoader.kitName(entry);
                if (name.isPresent()) {
                    kits.add(describe(name.get(), entry));
                }
            } catch (IOException | UncheckedIOException e) {
                refused.accept(new RefusedFile(entry.toString(), "it cannot be read: " + e.getMessage()));
            }
        }
        return kits;
    }

    private List<Path> entries(Consumer<RefusedFile> refused) {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !String.valueOf(entry.getFileName()).startsWith("."))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            refused.accept(new RefusedFile(directory.toString(), "the directory cannot be read: " + e));
            return List.of();
        }
    }

    private static UnloadedKit describe(String name, Path entry) throws IOException {
        boolean isDirectory = Files.isDirectory(entry);
        Path description = isDirectory ? entry.resolve("kit.conf") : entry;
        String text = Files.exists(description) ? SourceCode.read(description).statements() : "";
        return new UnloadedKit(
                name,
                literal(text, "version"),
                literal(text, "summary"),
                entry.toString(),
                ScriptLoader.shippedHash(entry));
    }

    /** The string in the first line of code that sets this key, in HOCON, JavaScript or Python; empty if there is none. */
    private static String literal(String text, String key) {
        Matcher line = Pattern.compile("(?m)^ *'?" + key + "'? *[:=] *(['\"])(.*)\\1,? *$")
                .matcher(text);
        return line.find() ? String.valueOf(line.group(2)).replace("\\'", "'") : "";
    }
}

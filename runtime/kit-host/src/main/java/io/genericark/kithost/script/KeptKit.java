package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.Snapshots;
import io.genericark.kithost.jar.JarKits;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A version of a script kit or jar that resources are in service with, in a directory of {@link KeptKits}. Thread-safe; blocks. */
public final class KeptKit {
    private static final String SCRIPTS = "scripts";
    private static final String FACTS = "kit.properties";

    private final Path directory;
    private final Properties facts;
    private final ScriptLoader loader;
    private final PluginDirectories plugins;
    private final Lock loading = new ReentrantLock();
    private @Nullable RecoveryKit kit;

    /** Reads what {@link #write} has written. */
    KeptKit(Path directory, Children children, Python python, PluginDirectories plugins) throws IOException {
        this.plugins = plugins;
        this.directory = directory;
        this.facts = new Properties();
        this.loader = new ScriptLoader(directory.resolve(SCRIPTS), children, python);
        try (Reader in = Files.newBufferedReader(directory.resolve(FACTS))) {
            facts.load(in);
        }
    }

    /** Copies the whole scripts directory, because a kit may use any helper in it. */
    static void write(Path directory, String name, InstalledKit installed) throws IOException {
        Path scripts = Files.createDirectories(directory).resolve(SCRIPTS);
        Path entry = scripts.resolve(String.valueOf(installed.entry().getFileName()));
        if (installed.isJar()) {
            copyJar(installed, entry);
        } else {
            Snapshots.copyAll(
                    installed.runsInPlace() ? installed.entry().resolveSibling(".") : installed.snapshot(), scripts);
        }
        if (!Files.exists(entry) && installed.runsInPlace()) {
            Snapshots.copyAll(installed.entry(), entry); // a link to a directory
        }
        if (!Files.exists(entry)) {
            throw new NoSuchFileException(installed.entry().toString());
        }
        Properties facts = new Properties();
        facts.setProperty("name", name);
        facts.setProperty("entry", String.valueOf(entry.getFileName()));
        facts.setProperty("jar", Boolean.toString(installed.isJar()));
        facts.setProperty("key", installed.key());
        facts.setProperty("hash", Files.isDirectory(entry) ? ContentHash.ofAll(entry) : installed.hash());
        facts.setProperty("own-hash", installed.own().hash());
        facts.setProperty("own-files", String.join("\n", installed.own().names()));
        facts.setProperty(
                "parts",
                installed.kit().isPresent()
                        ? String.join(" ", InstalledKit.parts(installed.kit().get(), entry))
                        : executables(entry));
        try (Writer out = Files.newBufferedWriter(directory.resolve(FACTS))) {
            facts.store(out, null);
        }
    }

    private static void copyJar(InstalledKit installed, Path copy) throws IOException {
        Files.createDirectories(copy.resolveSibling(""));
        if (!ContentHash.of(Files.copy(installed.snapshot(), copy)).equals(installed.hash())) {
            throw new IOException(installed.entry() + " was replaced after it had been loaded");
        }
    }

    private static String executables(Path entry) {
        return Stream.of(KitAction.QUICK_CHECK.word(), KitAction.RECOVER.word(), "letgo")
                .filter(name -> ExecutableKit.hasProgram(entry, name))
                .collect(Collectors.joining(" "));
    }

    private String fact(String name) {
        return Objects.requireNonNullElse(facts.getProperty(name), "");
    }

    Path directory() {
        return directory;
    }

    /** The name of the kit. */
    public String name() {
        return fact("name");
    }

    /** Whether the kit is a jar or zip. */
    public boolean isJar() {
        return Boolean.parseBoolean(fact("jar"));
    }

    /** The hash by which nodes compare this version of the kit. */
    public String hash() {
        return fact("hash");
    }

    /** The hash of only its own files; empty unless the kit is in JavaScript or Python, and its stored copy has that fact. */
    public String ownHash() {
        return fact("own-hash");
    }

    List<String> ownFiles() {
        return fact("own-files").lines().toList();
    }

    /** The copy of the kit's file or directory. */
    Path entry() {
        return directory.resolve(SCRIPTS).resolve(fact("entry"));
    }

    /** Whether this is the installed version. */
    public boolean is(InstalledKit installed) {
        return installed.key().equals(facts.getProperty("key"));
    }

    List<String> parts() {
        String parts = fact("parts");
        return parts.isEmpty() ? List.of() : List.of(parts.split(" ", -1));
    }

    /**
     * The kit that runs from this copy; loaded at its first use.
     *
     * @throws InterruptedException when the action was stopped
     */
    public RecoveryKit kit() throws KitException, InterruptedException {
        loading.lockInterruptibly();
        try {
            if (kit == null && isJar()) {
                kit = loadJar();
            }
            if (kit == null) {
                Path scripts = directory.resolve(SCRIPTS);
                LoadedScript loaded = loader.load(entry(), scripts, LoadedScript.Version.NONE);
                loader.closeAllBut(loaded.kit().map(FoundKit::kit).stream().toList());
                kit = loaded.kit()
                        .map(FoundKit::kit)
                        .orElseThrow(() -> new KitException(
                                KitException.Kind.DENIED,
                                "the copy of kit " + name() + " in " + scripts + " cannot be used",
                                loaded.refusal().orElse("it is not a kit"),
                                "fix the files of the kit in the scripts directory"));
            }
            return kit;
        } finally {
            loading.unlock();
        }
    }

    /** Frees this version, once no resource is in service with it any more. */
    void close() {
        loader.closeAllBut(List.of());
    }

    private RecoveryKit loadJar() throws KitException {
        Path jar = entry();
        try {
            return JarKits.loadCopy(plugins, jar, name());
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "the copy of kit " + name() + " in " + jar + " cannot be used",
                    String.valueOf(e.getMessage()),
                    "ark plugin list",
                    e);
        }
    }
}

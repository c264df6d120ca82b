package io.genericark.kithost.jar;

import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.PluginApi;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.FindingText;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.files.FileName;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.Snapshots;
import io.genericark.kithost.jar.LoadOrder.Jar;
import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.pf4j.PluginState;
import org.pf4j.PluginWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The kits of a node's PF4J jars. Each jar has its own class loader with {@link SharedClasses} as parent, and sees the classes of
 * the jars that it depends on. A jar that cannot be loaded is refused without affecting the others; so is one that has neither a kit nor
 * dependents. Loaded once: a changed jar needs a new process. Thread-safe; blocks while jars are read.
 */
public final class JarKits {

    private static final Logger LOG = LoggerFactory.getLogger(JarKits.class);

    private static final String WITHOUT_KIT = "no kit in this jar: ";
    private static final String WITHOUT_KIT_CLASS =
            "none of its classes implements RecoveryKit. Next: for a project that works, ark kit new NAME --lang java";

    private static final String IN_USE = ".in-use";

    private final PluginDirectories directories;
    private final List<FoundKit> loaded = new ArrayList<>();
    private final List<RefusedFile> refused = new ArrayList<>();
    private final Map<String, LoadedJar> byKit = new ConcurrentHashMap<>();
    private boolean done;

    /**
     * A kit of a jar or zip.
     *
     * @param archive the file that it was loaded from: its source, or a private copy
     * @param findings the mistakes in its jar
     */
    public record LoadedJar(FoundKit found, Path archive, PluginFile plugin, List<Preflight.Finding> findings) {}

    /** @param directories the plugin directories, which need not exist */
    public JarKits(PluginDirectories directories) {
        this.directories = directories;
    }

    /**
     * Passes on all kits.
     *
     * @param found receives each kit
     * @param refusals receives each jar without a usable kit
     */
    public synchronized void load(Consumer<FoundKit> found, Consumer<RefusedFile> refusals) {
        if (!done) {
            done = true;
            loadAll(jars());
        }
        loaded.forEach(found);
        refused.forEach(refusals);
    }

    /** Loads the jars unless that is done. Empty unless exactly one has this kit. */
    public Optional<LoadedJar> loadAhead(String kit) {
        List<FoundKit> all = new ArrayList<>();
        load(all::add, _ -> {});
        all.removeIf(found -> !found.kit().descriptor().name().equals(kit));
        return all.size() == 1 ? find(kit) : Optional.empty();
    }

    /** Whether a loaded jar has this kit, or a refused one is named like it. */
    public synchronized boolean mentions(String kit) {
        return byKit.containsKey(kit)
                || refused.stream().anyMatch(file -> file.kit().equals(kit));
    }

    /** The jar that has this kit, if any. Thread-safe. */
    public Optional<LoadedJar> find(String kit) {
        return Optional.ofNullable(byKit.get(kit));
    }

    /**
     * Loads a kit from a jar that is not installed, with class loaders of its own. It needs a signature like any other.
     *
     * @throws IOException when it cannot be used; the message says why
     */
    public static RecoveryKit loadCopy(PluginDirectories directories, Path jar, String kit) throws IOException {
        List<Path> files = new ArrayList<>(List.of(jar));
        new PluginFiles(directories).neededBy(PluginFiles.read(jar)).forEach(needed -> files.add(needed.path()));
        JarKits copy = new JarKits(directories);
        copy.loadAll(files);
        return copy.find(kit)
                .map(loaded -> loaded.found().kit())
                .orElseThrow(() -> new IOException(copy.refused.stream()
                        .map(RefusedFile::reason)
                        .findFirst()
                        .orElse("it has no such kit")));
    }

    private void loadAll(List<Path> jars) {
        if (jars.isEmpty()) {
            return;
        }
        KitPlugins plugins = new KitPlugins(directories.installed());
        LoadOrder order = new LoadOrder(plugins, described(plugins, jars));
        List<Jar> withoutKits = new ArrayList<>();
        for (Optional<Jar> next = order.next(); next.isPresent(); next = order.next()) {
            Jar jar = next.get();
            try {
                if (!load(plugins, jar)) {
                    withoutKits.add(jar);
                }
            } catch (Throwable e) { // whatever its code throws
                refused.add(new RefusedFile(jar.file().toString(), reason(e)));
            }
        }
        order.left()
                .forEach(jar -> refused.add(new RefusedFile(
                        jar.file().toString(),
                        order.unmet(jar).orElseThrow(),
                        RefusedFile.Cause.FAULTY,
                        order.unmetIds(jar))));
        withoutKits.stream()
                .filter(jar -> !isNeeded(plugins, jar.descriptor().getPluginId()))
                .forEach(jar -> refused.add(new RefusedFile(jar.file().toString(), whyNoKit(loader(plugins, jar)))));
    }

    private void add(RecoveryKit kit, Jar jar, List<Preflight.Finding> findings) {
        FoundKit found = new FoundKit(kit, jar.file().toString(), jar.content().hash());
        Path archive = jar.content().archive();
        loaded.add(found);
        byKit.put(kit.descriptor().name(), new LoadedJar(found, archive, PluginFiles.read(archive), findings));
    }

    private List<Jar> described(KitPlugins plugins, List<Path> files) {
        Optional<TrustedJars> trusted = directories.signatures().map(TrustedJars::new);
        List<Jar> jars = new ArrayList<>();
        for (Path file : files) {
            Optional<String> unnamed = FileName.problem(file);
            if (unnamed.isPresent()) {
                refused.add(new RefusedFile(file.toString(), unnamed.get()));
                continue;
            }
            try {
                JarContent content = trusted.isPresent() ? trusted.get().admit(file) : unchecked(file);
                jars.add(new Jar(file, content, plugins.describe(content.classes())));
            } catch (UntrustedJarException e) {
                refused.add(new RefusedFile(file.toString(), String.valueOf(e.getMessage())));
            } catch (RuntimeException | IOException e) {
                refused.add(new RefusedFile(file.toString(), reason(e)));
            }
        }
        return jars;
    }

    private JarContent unchecked(Path file) throws IOException {
        if (!Platform.isWindows()
                || directories.program().filter(file::startsWith).isPresent()) {
            return JarContent.inPlace(file);
        }
        Path copies = directories.installed().resolve(IN_USE);
        Snapshots.deleteThoseOfEndedProcesses(copies);
        return JarContent.ofCopy(file, copies);
    }

    /** Returns whether the jar has a kit. One that fails does not affect the other kits of its jar. */
    private boolean load(KitPlugins plugins, Jar jar) throws Exception {
        String plugin = plugins.loadPlugin(jar.content().classes());
        KitClassLoader loader = loader(plugins, jar);
        PluginState state = loader.asContext(() -> {
            SharedServices.prepare(loader);
            return plugins.startPlugin(plugin);
        });
        if (state != PluginState.STARTED) {
            throw new IllegalStateException(whyNot(plugins.getPlugin(plugin)));
        }
        KitClasses created = KitClasses.create(loader);
        if (created.kits().isEmpty() && !created.failures().isEmpty()) {
            throw new IllegalStateException(FindingText.of(created.failures()));
        }
        List<Preflight.Finding> findings = new ArrayList<>(created.failures());
        if (!findings.isEmpty()) {
            LOG.warn("{}: {}", jar.file(), FindingText.of(findings));
        }
        if (directories.loading() == PluginDirectories.Loading.INSPECTED
                && !created.kits().isEmpty()) {
            findings.addAll(inspect(plugins, jar, created.kits()));
        }
        created.kits().forEach(kit -> add(kit, jar, findings));
        return !created.kits().isEmpty();
    }

    private static KitClassLoader loader(KitPlugins plugins, Jar jar) {
        return (KitClassLoader) plugins.getPluginClassLoader(jar.descriptor().getPluginId());
    }

    private static List<Preflight.Finding> inspect(KitPlugins plugins, Jar jar, List<RecoveryKit> kits) {
        boolean isComplete = jar.descriptor().getDependencies().stream()
                .allMatch(needed -> plugins.getPlugin(needed.getPluginId()) != null);
        try {
            return JarInspection.of(loader(plugins, jar), kits, isComplete);
        } catch (RuntimeException | LinkageError e) {
            return List.of(new Preflight.Finding(
                    Preflight.Severity.WARNING,
                    "it is unknown whether this node has all classes that the jar needs",
                    reason(e),
                    "ark kit test " + jar.file().getFileName()));
        }
    }

    private static String whyNoKit(KitClassLoader loader) {
        try {
            List<Preflight.Finding> unlisted = KitClasses.unlisted(loader).stream()
                    .map(KitClasses::whyUnlisted)
                    .toList();
            return WITHOUT_KIT + (unlisted.isEmpty() ? WITHOUT_KIT_CLASS : FindingText.of(unlisted));
        } catch (RuntimeException | LinkageError e) {
            return WITHOUT_KIT + "its classes cannot be read: " + reason(e);
        }
    }

    /** Whether another jar uses the classes of this one, which then needs no kit. */
    private static boolean isNeeded(KitPlugins plugins, String plugin) {
        return plugins.getStartedPlugins().stream()
                .flatMap(other -> other.getDescriptor().getDependencies().stream())
                .anyMatch(needed -> needed.getPluginId().equals(plugin));
    }

    private static String whyNot(PluginWrapper plugin) {
        String requires = plugin.getDescriptor().getRequires();
        return plugin.getPluginState() == PluginState.DISABLED
                ? "it requires plugin-api " + requires + ", but this runtime has " + PluginApi.VERSION
                        + "; install a version that was built for this runtime"
                : "the plugin " + plugin.getPluginId() + " could not be started: " + plugin.getFailedException();
    }

    private static String reason(Throwable thrown) {
        String message = String.valueOf(thrown.getMessage());
        return thrown instanceof IllegalStateException
                ? message
                : thrown.getClass().getSimpleName() + ": " + message;
    }

    private List<Path> jars() {
        try {
            return new PluginFiles(directories)
                    .list().stream()
                            .filter(file -> file.state() == State.ENABLED)
                            .map(PluginFile::path)
                            .toList();
        } catch (IOException e) {
            refused.add(new RefusedFile(
                    directories.installed().toString(), "the directories of kit jars cannot be read: " + e));
            return List.of();
        }
    }
}

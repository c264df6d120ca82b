package io.genericark.kithost.jar;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.plugins.PluginApi;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.plugins.UnpackedZip;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.files.FileName;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.jar.LoadOrder.Jar;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.pf4j.PluginState;
import org.pf4j.PluginWrapper;

/**
 * The kits of a node's PF4J jars. Each jar has its own class loader with {@link SharedClasses} as parent, and sees the classes of
 * the jars that it depends on. A jar that cannot be loaded is refused without affecting the others; so is one that has neither a kit nor
 * dependents. Loaded once: a changed jar needs a new process. Used by one thread at a time; blocks while jars are read.
 */
public final class JarKits {

    private static final String WITHOUT_KIT =
            "no kit in this jar: no class with @Extension implements RecoveryKit in META-INF/extensions.idx; build it"
                    + " with PF4J's annotation processor";

    private final PluginDirectories directories;
    private final List<FoundKit> loaded = new ArrayList<>();
    private final List<RefusedFile> refused = new ArrayList<>();
    private boolean done;

    /** For directories that need not exist. */
    public JarKits(PluginDirectories directories) {
        this.directories = directories;
    }

    /**
     * Passes on all kits.
     *
     * @param found receives each kit
     * @param refusals receives each jar without a usable kit
     */
    public void load(Consumer<FoundKit> found, Consumer<RefusedFile> refusals) {
        if (!done) {
            done = true;
            loadAll();
        }
        loaded.forEach(found);
        refused.forEach(refusals);
    }

    private void loadAll() {
        List<Path> jars = jars();
        if (jars.isEmpty()) {
            return;
        }
        KitPlugins plugins = new KitPlugins(directories.installed());
        LoadOrder order = new LoadOrder(plugins, described(plugins, jars));
        List<Jar> withoutKits = new ArrayList<>();
        for (Optional<Jar> next = order.next(); next.isPresent(); next = order.next()) {
            Jar jar = next.get();
            try {
                List<RecoveryKit> kits = load(plugins, jar.content());
                kits.forEach(kit -> loaded.add(new FoundKit(kit, jar.file().toString(), jar.hash())));
                if (kits.isEmpty()) {
                    withoutKits.add(jar);
                }
            } catch (RuntimeException | LinkageError e) {
                refused.add(new RefusedFile(jar.file().toString(), reason(e)));
            }
        }
        order.left()
                .forEach(jar -> refused.add(
                        new RefusedFile(jar.file().toString(), order.unmet(jar).orElseThrow())));
        withoutKits.stream()
                .filter(jar -> !isNeeded(plugins, jar.descriptor().getPluginId()))
                .forEach(jar -> refused.add(new RefusedFile(jar.file().toString(), WITHOUT_KIT)));
    }

    private List<Jar> described(KitPlugins plugins, List<Path> files) {
        List<Jar> jars = new ArrayList<>();
        for (Path file : files) {
            Optional<String> unnamed = FileName.problem(file);
            if (unnamed.isPresent()) {
                refused.add(new RefusedFile(file.toString(), unnamed.get()));
                continue;
            }
            try {
                String hash = ContentHash.of(file);
                Path content = file.toString().endsWith(".zip") ? UnpackedZip.of(file, hash) : file;
                jars.add(new Jar(file, content, hash, plugins.describe(content)));
            } catch (RuntimeException | IOException e) {
                refused.add(new RefusedFile(file.toString(), reason(e)));
            }
        }
        return jars;
    }

    private static List<RecoveryKit> load(KitPlugins plugins, Path content) {
        String plugin = plugins.loadPlugin(content);
        if (plugins.startPlugin(plugin) != PluginState.STARTED) {
            throw new IllegalStateException(whyNot(plugins.getPlugin(plugin)));
        }
        List<RecoveryKit> kits = plugins.getExtensions(RecoveryKit.class, plugin);
        kits.forEach(RecoveryKit::descriptor); // a kit that cannot describe itself is refused here
        return kits;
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
                : "the plugin " + plugin.getPluginId() + " could not be started; see the kit-host's log";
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

package io.genericark.node.plugins;

import io.genericark.core.kit.PluginJar;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.node.execution.KitAnswers;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Moves jars between this node's store and its plugins directory, and has the kit-host replaced afterwards. It asks no questions:
 * {@link PluginChecks} does. Blocks; whoever changes a file holds the {@link #lock}.
 */
final class InstalledPlugins {
    static final String UNINTERRUPTED = "running services were not interrupted";
    static final String WHEN_IDLE = "it takes effect when the kit-host is next idle";

    private static final long RENEW_SECONDS = 180;

    private final PluginFiles files;
    private final JarStore store;
    private final PluginPorts.Hosts hosts;
    private final Lock lock = new ReentrantLock();
    private final Map<String, Digest> digests = new ConcurrentHashMap<>();
    private volatile CompletableFuture<?> renewal = CompletableFuture.completedFuture("");

    /** @param stamp changes when the file does */
    private record Digest(String stamp, String value) {}

    InstalledPlugins(PluginFiles files, JarStore store, PluginPorts.Hosts hosts) {
        this.files = files;
        this.store = store;
        this.hosts = hosts;
    }

    Lock lock() {
        return lock;
    }

    /** The file with this id that counts: an installed one, or else one of the program. */
    Optional<PluginFile> find(String id) throws IOException {
        return withId(id).stream().findFirst();
    }

    private List<PluginFile> withId(String id) throws IOException {
        return files.list().stream().filter(file -> file.id().equals(id)).toList();
    }

    /** The plugin file with this id, unless it came with the program. */
    Optional<PluginFile> added(String id) throws IOException {
        return find(id).filter(file -> !files.cameWithProgram(file));
    }

    /** Whether this jar is installed, and no other with its id. */
    boolean has(String id, PluginJar jar) throws IOException {
        var own = withId(id).stream().filter(file -> !files.isInProgram(file)).toList();
        return own.size() == 1
                && own.getFirst().fileName().equals(jar.file())
                && digest(id, own.getFirst().path()).equals(jar.digest());
    }

    private String digest(String id, Path file) throws IOException {
        var attributes = Files.readAttributes(file, BasicFileAttributes.class);
        var stamp = attributes.fileKey() + " " + attributes.size() + " " + FileAccess.CURRENT.changeTime(file);
        var known = digests.get(id);
        if (known == null || !known.stamp().equals(stamp)) {
            known = new Digest(stamp, JarStore.digest(file));
            digests.put(id, known);
        }
        return known.value();
    }

    /** Copies the installed jar into the store; {@link PluginJar#NONE} if there is none, or it came with the program. */
    PluginJar keep(String id) throws IOException {
        var file = added(id);
        return file.isEmpty()
                ? PluginJar.NONE
                : store.add(file.get().path(), file.get().fileName());
    }

    /** Reads a jar of the store. */
    PluginFile stored(PluginJar jar) {
        return PluginFiles.read(store.path(jar));
    }

    /** Installs a jar of the store, in place of all others with its id. */
    void place(PluginJar jar) throws IOException {
        var file = stored(jar);
        var old = find(file.id());
        var placed = old.isPresent() ? files.replace(old.get(), file) : files.install(file);
        digests.remove(file.id());
        for (var other : withId(file.id())) {
            if (!files.isInProgram(other) && !other.path().equals(placed.path())) {
                files.uninstall(other);
            }
        }
    }

    /** Begins to replace the kit-host, which then loads the files as they are now. */
    void renew() {
        renewal = hosts.renew();
    }

    /** The future of the last {@link #renew}. */
    CompletableFuture<?> renewal() {
        return renewal;
    }

    /** Replaces the kit-host, and says how that went. If it fails, the change still applies: the next kit-host loads it. */
    String renewAndWait() throws InterruptedException {
        renew();
        try {
            renewal.get(RENEW_SECONDS, TimeUnit.SECONDS);
            files.clean();
            return UNINTERRUPTED;
        } catch (IOException e) {
            return UNINTERRUPTED + "; old unpacked files could not be deleted: " + e;
        } catch (ExecutionException e) {
            return whenRestarted(KitAnswers.whyMissing(e));
        } catch (TimeoutException e) {
            return WHEN_IDLE;
        }
    }

    static String whenRestarted(String why) {
        return "it takes effect when the kit-host is restarted (" + why + ")";
    }
}

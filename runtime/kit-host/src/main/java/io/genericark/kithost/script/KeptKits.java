package io.genericark.kithost.script;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.Snapshots;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The version of its script kit or jar that each resource is in service with. The copies are on disk, so they outlast the kit-host and the node.
 * Each version has a directory, whose {@code users} names the resources; it is deleted with the last of them. Thread-safe; blocks.
 */
public final class KeptKits {
    private static final Logger LOG = LoggerFactory.getLogger(KeptKits.class);
    private static final String USERS = "users";
    private static final String UNFINISHED = ".new";

    private final Path directory;
    private final Children children;
    private final Python python;
    private final PluginDirectories plugins;
    private final Map<String, KeptKit> byTag = new HashMap<>();
    private boolean isRead;

    /**
     * Reads nothing yet: an earlier kit-host may still be at work.
     *
     * @param directory on a file system that allows programs to run; created when needed
     */
    public KeptKits(Path directory, Children children, Python python, PluginDirectories plugins) {
        this.plugins = plugins;
        this.directory = directory;
        this.children = children;
        this.python = python;
    }

    /** The version of the script kit with which a resource is in service; empty if there is none. */
    public synchronized Optional<KeptKit> of(String tag) {
        read();
        return Optional.ofNullable(byTag.get(tag));
    }

    /** The versions that have started a service, which are kept next to these. */
    public StartedKits started(Path scripts) {
        return new StartedKits(directory.resolveSibling("started"), scripts);
    }

    private void read() {
        if (isRead) {
            return;
        }
        isRead = true;
        for (String name : names(directory)) {
            try {
                if (!name.equals(UNFINISHED)) {
                    KeptKit version = new KeptKit(directory.resolve(name), children, python, plugins);
                    names(version.directory().resolve(USERS))
                            .forEach(user -> byTag.put(URLDecoder.decode(user, UTF_8), version));
                }
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn(
                        "the copy of a kit in {} cannot be read, so the installed version is used: {}",
                        directory.resolve(name),
                        e.toString());
            }
        }
    }

    private static List<String> names(Path parent) {
        String[] names = parent.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** Records that the resource is in service with this version of its kit. Idempotent. */
    public synchronized KeptKit keep(String tag, String kit, InstalledKit installed) throws IOException {
        read();
        KeptKit version = byTag.values().stream()
                .filter(known -> known.name().equals(kit) && known.is(installed))
                .findFirst()
                .orElse(null);
        if (version == null) {
            Path unfinished = directory.resolve(UNFINISHED);
            Snapshots.delete(unfinished);
            KeptKit.write(unfinished, kit, installed);
            Files.createDirectory(unfinished.resolve(USERS));
            version = new KeptKit(
                    Files.move(unfinished, directory.resolve(UUID.randomUUID().toString())), children, python, plugins);
        }
        if (!version.equals(byTag.get(tag))) {
            Files.write(user(version, tag), new byte[0]);
            KeptKit before = byTag.put(tag, version);
            if (before != null) {
                leave(before, tag);
            }
        }
        return version;
    }

    /** Forgets the kit version of a resource that is out of service. Idempotent. */
    public synchronized void forget(String tag) throws IOException {
        read();
        KeptKit before = byTag.remove(tag);
        if (before != null) {
            leave(before, tag);
        }
    }

    private void leave(KeptKit version, String tag) throws IOException {
        Files.deleteIfExists(user(version, tag));
        if (!byTag.containsValue(version)) {
            version.close();
            Snapshots.delete(version.directory());
        }
    }

    private static Path user(KeptKit version, String tag) {
        return version.directory().resolve(USERS).resolve(FileAccess.CURRENT.nameFor(tag));
    }
}

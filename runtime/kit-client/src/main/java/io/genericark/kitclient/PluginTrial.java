package io.genericark.kitclient;

import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.plugins.SignaturePolicy;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.process.Platform;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A copy of a jar or zip that was loaded once in a separate kit-host, where it can do no harm. Closing it deletes the copy.
 *
 * @param file the copy
 * @param kits its kits; at least one
 */
public record PluginTrial(PluginFile file, List<KitInfo> kits) implements AutoCloseable {

    public PluginTrial {
        kits = List.copyOf(kits);
    }

    /** The file has no usable kit; the message says why and what to do. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        Unusable(String why) {
            super(why);
        }
    }

    /** Whether the certificate of a signed file must be valid today. */
    public enum Origin {
        /** An operator has just given the file. */
        NEW,
        /** The file has been installed before, on this node or on others. */
        KNOWN
    }

    /** Tries a file for a node whose jars need no signature. */
    public static PluginTrial of(PluginFile given, List<PluginFile> installed, Path directory)
            throws Unusable, IOException, InterruptedException {
        return of(given, Origin.NEW, installed, Optional.empty(), directory);
    }

    /**
     * Loads a file, with the installed ones if it depends on others or others on it. Blocks for the time that a kit-host takes to start.
     *
     * @param given the file; only read
     * @param installed all files of the node
     * @param directory an empty directory for the copy and for the kit-host; deleted afterwards
     * @throws Unusable when it has no usable kit, or a plugin that depends on it could not be loaded with it
     */
    public static PluginTrial of(
            PluginFile given,
            Origin origin,
            List<PluginFile> installed,
            Optional<SignaturePolicy> signatures,
            Path directory)
            throws Unusable, IOException, InterruptedException {
        Path plugins = Files.createDirectories(directory.resolve("plugins"))
                .toAbsolutePath()
                .normalize();
        List<PluginFile> dependents = installed.stream()
                .filter(other -> other.state() == State.ENABLED && other.needs().contains(given.id()))
                .toList();
        for (PluginFile other : given.needs().isEmpty() && dependents.isEmpty() ? List.<PluginFile>of() : installed) {
            if (other.state() == State.ENABLED && !other.id().equals(given.id())) {
                provide(other.path(), plugins.resolve(other.fileName()));
            }
        }
        Path copy = Files.copy(given.path(), plugins.resolve(given.fileName()), StandardCopyOption.REPLACE_EXISTING);
        TrialHost.Place place =
                TrialHost.Place.of(directory.resolve("none"), plugins, directory.resolve("none"), directory);
        Optional<SignaturePolicy> forTrial = signatures.map(policy -> new SignaturePolicy(
                policy.certificates(),
                policy.shipped(),
                directory.resolve("checked"),
                origin == Origin.NEW ? List.of(copy) : List.of()));
        try (TrialHost host = TrialHost.inspect(place, forTrial)) {
            List<KitInfo> kits = usable(given, host.ready());
            requireSatisfied(dependents, given, host.ready());
            return new PluginTrial(PluginFiles.read(copy), kits);
        } catch (TrialHost.Lost e) {
            remove(directory);
            throw new Unusable(given.fileName() + " crashes the process that loads it: " + e.getMessage());
        } catch (Unusable | IOException e) {
            remove(directory);
            throw e;
        }
    }

    /** Makes a file available under another path: as a link, or as a copy on Windows, where a link takes a privilege. */
    private static void provide(Path file, Path as) throws IOException {
        var _ = Platform.isWindows() ? Files.copy(file, as) : Files.createSymbolicLink(as, file);
    }

    private static List<KitInfo> usable(PluginFile given, FromHost.Ready ready) throws Unusable {
        String own = File.separator + given.fileName();
        List<String> refused = ready.refused().stream()
                .filter(file -> file.file().endsWith(own))
                .map(RefusedFile::reason)
                .toList();
        if (!refused.isEmpty()) {
            throw new Unusable(given.fileName() + " cannot be used: " + String.join("; ", refused));
        }
        List<KitInfo> kits =
                ready.kits().stream().filter(kit -> kit.source().endsWith(own)).toList();
        if (kits.isEmpty()) {
            throw new Unusable(given.fileName() + " is not a jar or zip with kits; its name must end in .jar or .zip");
        }
        return kits;
    }

    private static void requireSatisfied(List<PluginFile> dependents, PluginFile given, FromHost.Ready ready)
            throws Unusable {
        for (PluginFile dependent : dependents) {
            for (RefusedFile refused : ready.refused()) {
                if (refused.file().endsWith(File.separator + dependent.fileName())
                        && refused.unmet().contains(given.id())) {
                    throw new Unusable("with " + given.words() + ", " + dependent.words() + " cannot be used: "
                            + refused.reason());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        Path plugins = file.path().getParent();
        Path directory = plugins == null ? null : plugins.getParent();
        if (directory != null) {
            remove(directory);
        }
    }

    private static void remove(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
    }
}

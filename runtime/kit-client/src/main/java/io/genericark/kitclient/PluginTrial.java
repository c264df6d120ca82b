package io.genericark.kitclient;

import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A copy of a jar or zip that was loaded once in a separate kit-host, where it can do no harm. Closing it deletes the copy.
 *
 * @param file the copy
 * @param kits its kits; at least one
 */
public record PluginTrial(PluginFile file, List<KitInfo> kits) implements AutoCloseable {

    /** Copies. */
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

    /**
     * Loads a file, with the installed ones if it depends on others. Blocks for the time that a kit-host takes to start.
     *
     * @param given the file; only read
     * @param installed all files of the node
     * @param directory an empty directory for the copy and for the kit-host; deleted afterwards
     * @throws Unusable when it has no usable kit
     */
    public static PluginTrial of(PluginFile given, List<PluginFile> installed, Path directory)
            throws Unusable, IOException, InterruptedException {
        Path plugins = Files.createDirectories(directory.resolve("plugins"));
        for (PluginFile other : given.needs().isEmpty() ? List.<PluginFile>of() : installed) {
            if (other.state() == State.ENABLED && !other.id().equals(given.id())) {
                Files.createSymbolicLink(plugins.resolve(other.fileName()), other.path());
            }
        }
        Path copy = Files.copy(given.path(), plugins.resolve(given.fileName()), StandardCopyOption.REPLACE_EXISTING);
        TrialHost.Place place =
                TrialHost.Place.of(directory.resolve("none"), plugins, directory.resolve("none"), directory);
        try (TrialHost host = TrialHost.start(place)) {
            return new PluginTrial(PluginFiles.read(copy), usable(given, host.ready()));
        } catch (TrialHost.Lost e) {
            remove(directory);
            throw new Unusable(given.path() + " crashes the process that loads it: " + e.getMessage());
        } catch (Unusable | IOException e) {
            remove(directory);
            throw e;
        }
    }

    private static List<KitInfo> usable(PluginFile given, FromHost.Ready ready) throws Unusable {
        String own = "/" + given.fileName();
        List<String> refused = ready.refused().stream()
                .filter(file -> file.file().endsWith(own))
                .map(RefusedFile::reason)
                .toList();
        if (!refused.isEmpty()) {
            throw new Unusable(given.path() + " cannot be used: " + String.join("; ", refused));
        }
        List<KitInfo> kits =
                ready.kits().stream().filter(kit -> kit.source().endsWith(own)).toList();
        if (kits.isEmpty()) {
            throw new Unusable(given.path() + " is not a jar or zip with kits; its name must end in .jar or .zip");
        }
        return kits;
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

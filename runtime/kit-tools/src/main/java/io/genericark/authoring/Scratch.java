package io.genericark.authoring;

import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.FromHost;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A temporary directory that is deleted with its content when closed. */
public record Scratch(Path directory) implements AutoCloseable {

    public static Scratch make() throws IOException {
        return new Scratch(Files.createTempDirectory("ark-kit-"));
    }

    /**
     * Loads the kits of two directories in a kit-host. Blocks until all kits are loaded.
     *
     * @param scripts directory of script kits; need not exist
     * @param plugins directory of kit jars; need not exist
     * @param wanted the kits or files to load; empty for all
     * @throws TrialHost.Lost when a kit ends the process that loads it
     */
    public static FromHost.Ready kits(Path scripts, Path plugins, Set<String> wanted)
            throws IOException, TrialHost.Lost, InterruptedException {
        try (Scratch scratch = make();
                TrialHost host = TrialHost.inspect(
                        TrialHost.Place.of(scripts, plugins, scratch.directory.resolve("no-secrets"), scratch.directory)
                                .only(wanted),
                        Optional.empty())) {
            return host.ready();
        }
    }

    @Override
    public void close() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
        }
    }
}

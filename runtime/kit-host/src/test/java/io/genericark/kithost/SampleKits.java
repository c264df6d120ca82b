package io.genericark.kithost;

import io.genericark.kitclient.plugins.ShippedImports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The kits in the project's {@code scripts} directory. */
public final class SampleKits {
    public static final Path DIRECTORY = Path.of(String.valueOf(System.getProperty("ark.root", "..")), "scripts")
            .toAbsolutePath()
            .normalize();

    private SampleKits() {}

    /** A new scripts directory below {@code parent} with one kit: a kit-host takes seconds to load them all. */
    public static Path only(String kit, Path parent) throws IOException {
        Path scripts = Files.createTempDirectory(parent, "scripts");
        try (var entries = Files.newDirectoryStream(DIRECTORY, kit + "{,.*}")) {
            for (Path entry : entries) {
                Files.createSymbolicLink(scripts.resolve(DIRECTORY.relativize(entry)), entry);
                for (Path helper : ShippedImports.of(entry)) {
                    Path copy = scripts.resolve(DIRECTORY.relativize(helper));
                    Files.createDirectories(copy.resolveSibling(""));
                    Files.copy(helper, copy);
                }
            }
        }
        return scripts;
    }
}

package io.genericark.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The version of this runtime. */
public final class Version {
    /**
     * The version number and the build ID, such as {@code 0.3.0+1a2b3c4}. Only the jars of a distribution have an ID, which
     * {@code dist/build-id} writes next to them. Classes outside of a jar are {@code development}.
     */
    public static final String TEXT = read();

    private Version() {}

    private static String read() {
        var its = Version.class.getPackage();
        var number = its == null ? null : its.getImplementationVersion();
        if (number == null) {
            return "development";
        }
        var buildId = jar().resolveSibling("build-id");
        try {
            return Files.exists(buildId)
                    ? number + "+" + Files.readString(buildId).strip()
                    : number;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + buildId, e);
        }
    }

    private static Path jar() {
        try {
            return Path.of(Version.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}

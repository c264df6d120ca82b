package io.genericark.build;

import io.genericark.process.ClassPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;

/** The version of this runtime. */
public final class Version {
    /**
     * The version number and the build ID, such as {@code 0.7.0+1a2b3c4}. Only the jars of a distribution have an ID, which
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
        var buildId = ClassPath.entryOf(Version.class).resolveSibling("build-id");
        try {
            return Files.exists(buildId)
                    ? number + "+" + Files.readString(buildId).strip()
                    : number;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + buildId, e);
        }
    }
}

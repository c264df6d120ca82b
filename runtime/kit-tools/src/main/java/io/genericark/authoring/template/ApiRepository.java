package io.genericark.authoring.template;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/** A Maven repository with plugin-api. Each installation carries one, so that kits in Java can be built without a registry. */
public record ApiRepository(Path directory) {

    private static final String API = "io/genericark/plugin-api";

    /** The Maven repository that comes with the running program. */
    public static ApiRepository ofThisInstallation() {
        var program = Objects.requireNonNullElse(System.getProperty("ark.dist"), "/opt/ark");
        return new ApiRepository(Path.of(program, "maven"));
    }

    /** The repository's URL, escaped for a pom.xml. */
    String url() {
        return directory.toUri().toString().replace("&", "&amp;");
    }

    /** The version of plugin-api in it; empty when there is none. */
    public Optional<String> version() throws IOException {
        Path versions = directory.resolve(API);
        if (!Files.isDirectory(versions)) {
            return Optional.empty();
        }
        try (var found = Files.list(versions)) {
            return found.map(version -> String.valueOf(version.getFileName())).max(Comparator.naturalOrder());
        }
    }
}

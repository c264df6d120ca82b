package io.genericark.kithost.files;

import io.genericark.kitclient.plugins.ContentHash;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/**
 * The files that a kit in JavaScript or Python consists of, as {@code KitSources} finds them.
 *
 * @param names relative to the scripts directory
 */
public record OwnFiles(List<String> names, String hash) {
    /** For every other kit. */
    public static final OwnFiles NONE = new OwnFiles(List.of(), "");

    public OwnFiles {
        names = List.copyOf(names);
    }

    /** Reads the files, which lie in or below this directory. */
    public static OwnFiles of(Path directory, Collection<Path> files) {
        return new OwnFiles(
                files.stream()
                        .map(file -> directory.relativize(file).toString())
                        .toList(),
                ContentHash.ofKit(directory, files));
    }
}

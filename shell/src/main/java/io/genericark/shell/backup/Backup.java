package io.genericark.shell.backup;

import io.genericark.core.kit.PushedFile;
import java.util.List;
import java.util.SortedMap;

/**
 * What a cluster needs to come back on other machines, except its key, its secrets and its jars.
 *
 * @param madeAt when, as ISO 8601 in UTC
 * @param ark the version of ark that wrote it
 * @param nodes the roles of the nodes, by name
 * @param definition the lines of {@code ark cluster export}
 * @param kits the script kits of the node that wrote it
 * @param others further kits that resources use, with their versions as far as they are known
 */
public record Backup(
        String cluster,
        String madeAt,
        String ark,
        SortedMap<String, String> nodes,
        List<String> definition,
        List<SavedKit> kits,
        SortedMap<String, String> others) {
    public Backup {
        definition = List.copyOf(definition);
        kits = List.copyOf(kits);
    }

    /**
     * A script kit.
     *
     * @param hash as nodes report it; empty if it is not known
     */
    public record SavedKit(String name, String version, String hash, List<PushedFile> files) {
        public SavedKit {
            files = List.copyOf(files);
        }
    }
}

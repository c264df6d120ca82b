package io.genericark.node.kits;

import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.rules.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.RefusedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds kit files that can no longer be loaded, although a resource that may run on this node needs them. Pure. */
final class KitFileProblems {
    private static final Pattern ARCHIVE = Pattern.compile("(?<kit>.+?)(-\\d.*)?\\.(jar|zip)");

    private KitFileProblems() {}

    static List<Diagnostic> of(ClusterState state, NodeId self, List<RefusedFile> refused) {
        return refused.stream()
                .filter(file -> isNeeded(kitOf(file), state, self))
                .map(file -> Diagnostic.warning(
                        "kit " + kitOf(file) + " cannot be loaded", file.reason(), "ark kit lint " + file.file()))
                .toList();
    }

    /** The name of a jar usually is that of its kit, with a version: {@code disk-mount-1.0.jar}. */
    private static String kitOf(RefusedFile file) {
        var name = String.valueOf(Path.of(file.file()).getFileName());
        var archive = ARCHIVE.matcher(name);
        return archive.matches() ? String.valueOf(archive.group("kit")) : KitCompatibility.bare(name);
    }

    private static boolean isNeeded(String kit, ClusterState state, NodeId self) {
        return state.resources().values().stream()
                .anyMatch(resource -> resource.priorities().containsKey(self)
                        && KitCompatibility.bare(resource.kit()).equals(kit));
    }
}

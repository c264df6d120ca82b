package io.genericark.node.kits;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.RefusedFile;
import java.util.List;

/** Finds kit files that can no longer be loaded, although a resource that may run on this node needs them. Pure. */
final class KitFileProblems {
    private KitFileProblems() {}

    static List<Diagnostic> of(ClusterState state, NodeId self, List<RefusedFile> refused) {
        return refused.stream()
                .filter(file -> isNeeded(file.kit(), state, self))
                .map(file -> Diagnostic.warning(
                        Message.of(MessageId.KIT_NOT_LOADED, file.kit()),
                        Message.unstructured(file.reason()),
                        Message.of("ark kit lint {}", file.file())))
                .toList();
    }

    private static boolean isNeeded(String kit, ClusterState state, NodeId self) {
        return state.resources().values().stream()
                .anyMatch(resource -> resource.priorities().containsKey(self)
                        && KitCompatibility.baseName(resource.kit()).equals(kit));
    }
}

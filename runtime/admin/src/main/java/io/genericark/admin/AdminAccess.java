package io.genericark.admin;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Who may use a node's admin API. Root and the user who runs the node may do everything, always.
 *
 * @param socket with full access
 * @param adminGroup the Unix group with full access; empty for the group that the node runs as
 * @param readGroup the Unix group with read-only access; empty when there is none
 */
public record AdminAccess(Path socket, Optional<String> adminGroup, Optional<String> readGroup) {
    /** The read-only socket, next to the one with full access. */
    static Path readSocket(Path socket) {
        return socket.resolveSibling(socket.getFileName() + ".ro");
    }
}

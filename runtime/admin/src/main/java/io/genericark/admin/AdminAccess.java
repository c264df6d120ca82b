package io.genericark.admin;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Who may use a node's admin API. Root and the user who runs the node may do everything, always.
 *
 * @param socket with full access; {@link Permission#socket} has the others
 * @param adminGroup the Unix group with full access; empty for the group that the node runs as
 * @param operatorGroup the Unix group of operators; empty when there is none
 * @param readGroup the Unix group with read-only access; empty when there is none
 */
public record AdminAccess(
        Path socket, Optional<String> adminGroup, Optional<String> operatorGroup, Optional<String> readGroup) {
    /** Creates the access rules without a group of operators. */
    public AdminAccess(Path socket, Optional<String> adminGroup, Optional<String> readGroup) {
        this(socket, adminGroup, Optional.empty(), readGroup);
    }
}

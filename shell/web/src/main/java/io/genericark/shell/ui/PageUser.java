package io.genericark.shell.ui;

import io.genericark.admin.Permission;
import io.genericark.shell.session.NodeAccess;
import java.util.function.Supplier;

/**
 * The user of a session.
 *
 * @param role what the node has said about the user; the sockets of this process may allow less
 * @param limit the page offers no more than this
 * @param access is asked for each request, and reaches the node with the user's name and rights
 */
public record PageUser(String name, Permission role, Permission limit, Supplier<NodeAccess> access) {
    /** The user who has started this process. */
    public static PageUser ofThisProcess(Permission limit, Supplier<NodeAccess> access) {
        return new PageUser(String.valueOf(System.getProperty("user.name")), Permission.CHANGE, limit, access);
    }

    NodeAccess node() {
        return access.get();
    }

    /** What the page offers this user. The node enforces permissions itself; the page only spares the user the attempt. */
    Permission permission() {
        return limit.lesser(atNode());
    }

    /** Whether the user may run kits, which reading the routes of VIPs does, also on a page that changes nothing. */
    boolean mayRunKits() {
        return atNode().includes(Permission.OPERATE);
    }

    private Permission atNode() {
        return role.lesser(Permission.ofThisProcess(node().socket()));
    }
}

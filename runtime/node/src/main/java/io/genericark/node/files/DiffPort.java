package io.genericark.node.files;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.keys.ClusterKey;
import java.util.List;

/** What the comparison of files needs of its node. */
interface DiffPort {
    ClusterState state();

    ClusterKey key();

    long wallMillis();

    long nanoTime();

    /** Runs the kit's {@code comparedFiles}, and blocks as long as that does. */
    KitFiles askKit(Resource resource) throws InterruptedException;

    /** Blocks for a short time. A node that is down gives a failure. */
    AdminReply ask(AdminRequest.ToNode request);

    /** The answer of a kit. */
    sealed interface KitFiles {
        record Named(List<String> paths) implements KitFiles {}

        record Unsupported() implements KitFiles {}

        record Unknown(String why) implements KitFiles {}
    }
}

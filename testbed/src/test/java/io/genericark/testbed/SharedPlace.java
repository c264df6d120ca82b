package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.util.Map;

/** Where two nodes have their store, and what can go wrong on the way there. */
interface SharedPlace extends AutoCloseable {
    /** {@code ark.store} in the configuration of this node. */
    String address(NodeId node);

    /** The variables for AWS that this node's process has; empty when it needs none. */
    Map<String, String> awsVariables(NodeId node);

    /** Makes the shared place unreachable for this node. */
    void cutOff(NodeId node) throws IOException;

    /** All nodes reach it again. */
    void repair() throws IOException;

    @Override
    void close();
}

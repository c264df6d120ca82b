package io.genericark.core.kit;

import io.genericark.core.NodeId;

/** The kit that a resource is or was last in service with; the kits of other nodes are compared with it. */
public record KitInService(NodeId node, KitVersion kit) {}

/**
 * The secrets of this node. {@link NodeSecrets} sets them on all nodes, and follows what was set elsewhere; the log has only a random version
 * of each.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.secrets;

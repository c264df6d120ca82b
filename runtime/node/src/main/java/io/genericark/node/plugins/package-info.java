/**
 * Installs, upgrades and removes kit jars while the node runs. {@link PluginService} takes the requests. {@link LocalChanges} changes one
 * node. {@link ClusterChanges} has all nodes try a change ({@link PluginTrials}) and commits it; each node's {@link PluginReconciler} then
 * follows the replicated state. Read first: {@link ClusterChanges}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.plugins;

/**
 * How a node founds or joins a cluster, and how nodes, store, timing, key and version change while it runs. Read first:
 * {@link ClusterBootstrap}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.membership;

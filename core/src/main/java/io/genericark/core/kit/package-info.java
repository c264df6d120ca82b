/**
 * What the cluster knows about the kits on each node, and the kits that it distributes. Values only. Read first: {@link
 * ClusterKits}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.kit;

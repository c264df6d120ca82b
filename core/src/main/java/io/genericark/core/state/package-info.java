/**
 * The replicated state: nodes, the store, fencing and unfinished changes, together with resources, placements and kits.
 * Values only. Read first: {@link ClusterState}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.state;

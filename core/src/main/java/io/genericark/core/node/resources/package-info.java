/**
 * Restores, checks, recovers and removes the resources of a node. Read first: {@link ResourceReconciler}, then {@link ActionOutcomes}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.node.resources;

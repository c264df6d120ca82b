/**
 * The rules that several commands share: which nodes are lost, which node owns a hierarchy, and what a restore waits
 * for. A rule changes a {@link ClusterTransaction}. Read first: {@link Membership}, then {@link PlacementScheduler}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules;

/**
 * What one node does: heartbeats, its lease, suspicions, and the actions on its resources. Pure functions and values, like the rest
 * of the core.
 *
 * <p>May depend on {@link io.genericark.core} only. Read first: {@link NodeMachine}, then {@link NodeView} and {@link Lease}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.node;

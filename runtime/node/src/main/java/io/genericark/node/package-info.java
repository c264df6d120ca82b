/**
 * The node process: one thread feeds events to the pure core and performs its effects in order. Decisions belong in
 * {@code io.genericark.core}.
 *
 * <p>{@link AgentMain} is the process. Read {@link ArkNode} first: it opens the packages below this one, and no package
 * uses this one.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node;

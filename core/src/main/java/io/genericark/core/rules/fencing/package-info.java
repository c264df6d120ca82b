/**
 * When a node is shut down, by which node, and what waits for that. Uses {@code releases}, {@code candidates} and
 * {@code data}. Read first: {@link Fences}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.fencing;

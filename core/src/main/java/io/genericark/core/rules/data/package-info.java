/**
 * Which copies of replicated data have every acknowledged write, and which of them becomes the primary. Uses {@code
 * candidates}. Read first: {@link Elections}, then {@link ReplicationCommands}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.data;

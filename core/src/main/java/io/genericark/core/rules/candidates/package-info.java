/**
 * Which nodes can take a hierarchy, and in which order: by their modes, kits and copies of data, and by the policies
 * of the hierarchy. Uses {@code releases}. Read first: {@link Candidates}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.candidates;

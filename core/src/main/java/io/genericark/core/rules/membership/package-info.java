/**
 * Which nodes vote, which are lost, and how voters, modes and timing change. May use every other subject. Read first:
 * {@link Membership}, then {@link VoterChanges}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.membership;

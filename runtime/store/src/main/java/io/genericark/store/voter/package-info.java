/**
 * What a voter must remember of the consensus log, and its format. The store keeps this record in place of a third
 * node. Read first: {@link VoterState}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.store.voter;

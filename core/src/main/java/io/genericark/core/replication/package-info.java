/**
 * What the log knows about a replicated database, and the rule that says which copy may be promoted. Values and pure functions:
 * {@code rules.data.Elections} and {@code rules.data.ReplicationCommands} change them. Read first: {@link Replication}, then {@link PromotionRule}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.replication;

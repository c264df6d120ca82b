/**
 * Whether a node may act, and which peers it suspects. Read first: {@link FailureDetector}, then {@link StoreLease}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.node.lease;

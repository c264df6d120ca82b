/**
 * What all parts of a node share: its settings, the replicated state and its log, the list of problems, timers, and the
 * ports of the loop. Depends on no other part of the node. Read first: {@link Ports}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.common;

/**
 * One step of a node: takes an event, runs each rule in order, and says when to wake up. Read first: {@link NodeMachine}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.node.machine;

/**
 * The thread that feeds events to the core and performs its effects through the ports. Read first: {@link NodeLoop}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.loop;

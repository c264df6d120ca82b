/**
 * Everything of a node that can touch a resource: the clients of the guard and the kit-host. Read first: {@link
 * GuardedExecutor}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.execution;

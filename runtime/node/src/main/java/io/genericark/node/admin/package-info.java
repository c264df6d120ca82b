/**
 * Answers the requests of the shell and of other nodes. Read first: {@link NodeAdmin}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.admin;

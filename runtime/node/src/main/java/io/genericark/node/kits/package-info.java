/**
 * The files of kits on this node: pushed scripts, installed plugins, and their problems. Read first: {@link
 * PushedKits}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.kits;

/**
 * The files of kits on this node: pushed scripts, and the problems of kit files. Read first: {@link
 * PushedKits}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.kits;

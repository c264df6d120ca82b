/**
 * The third vote of a cluster of two nodes: one small object that both nodes can reach, in S3 or in a shared directory.
 * This package has the object and its format; {@code io.genericark.node.store} votes with it. Read first: {@link
 * SharedObject}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.store;

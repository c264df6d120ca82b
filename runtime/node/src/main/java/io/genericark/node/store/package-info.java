/**
 * Votes with the store: reads and writes the shared object, and makes it a passive voter of the consensus log. Read
 * first: {@link StoreSession}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.store;

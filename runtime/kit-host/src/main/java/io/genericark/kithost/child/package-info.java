/**
 * Child processes of kits. They run in their own session, write their output to files, and end with everything that they started.
 * Read {@link io.genericark.kithost.child.Children} first. Those of a daemon have {@link io.genericark.kithost.child.Keepers}.
 * Depends on plugin-api, the names of
 * actions in the package {@code protocol}, and the package {@code process}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.child;

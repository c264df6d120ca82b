/**
 * Reads kits in JavaScript and Python without running them, for the kit-host, a push and lint. Read first: {@link KitSources}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient.scripts;

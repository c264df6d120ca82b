/**
 * The files of kits, and their hashes. Read {@link io.genericark.kithost.files.FoundKit} first.
 * Depends on plugin-api.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.files;

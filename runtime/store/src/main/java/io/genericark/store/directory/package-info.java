/**
 * One object in a directory that both nodes see, on NFS or EFS; or on one machine, to try it.
 *
 * <p>Mount NFS with {@code actimeo=0,lookupcache=none,soft}. With other options a node may see a new version late: a takeover takes longer
 * then, but still only one writer wins.
 *
 * <p>Read {@link io.genericark.store.directory.DirectoryObject} first; {@code NumberedFiles} has the rules by which a write wins.
 */
@NullMarked
package io.genericark.store.directory;

import org.jspecify.annotations.NullMarked;

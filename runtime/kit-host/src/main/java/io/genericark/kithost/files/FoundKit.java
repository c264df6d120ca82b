package io.genericark.kithost.files;

import io.genericark.api.RecoveryKit;

/**
 * A kit that was loaded from files.
 *
 * @param kit the kit itself
 * @param source the file or directory that it comes from
 * @param hash of its files, see {@code ContentHash}
 */
public record FoundKit(RecoveryKit kit, String source, String hash) {}

package io.genericark.kithost.files;

import io.genericark.api.RecoveryKit;

/**
 * A kit that was loaded from files.
 *
 * @param kit the kit itself
 * @param source the file or directory that it comes from
 * @param hash of its files, see {@code ContentHash}
 * @param own its files, if {@code hash} also covers helpers that it does not use
 */
public record FoundKit(RecoveryKit kit, String source, String hash, OwnFiles own) {
    /** A kit whose hash covers only its own files. */
    public FoundKit(RecoveryKit kit, String source, String hash) {
        this(kit, source, hash, OwnFiles.NONE);
    }

    /** The hash of only the files that the kit consists of. */
    public String ownHash() {
        return own.hash().isEmpty() ? hash : own.hash();
    }
}

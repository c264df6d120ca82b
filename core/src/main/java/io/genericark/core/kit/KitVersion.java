package io.genericark.core.kit;

/**
 * The version of a kit on one node.
 *
 * @param version what the kit reports as its version
 * @param hash SHA-256 of its files in hexadecimal; empty when it is not known
 * @param ownHash for a kit in JavaScript or Python, the hash of only the files that it consists of; empty for other kits. Its {@code hash}
 *     covers all helpers of its language, and is all that an old state or backup knows of it
 */
public record KitVersion(String version, String hash, String ownHash) {
    private static final int SHOWN = 4;

    /** Creates a version that has only one hash. */
    public KitVersion(String version, String hash) {
        this(version, hash, "");
    }

    /** True when both hashes are known and differ. Version texts prove nothing. */
    public boolean differsFrom(KitVersion other) {
        if (!ownHash.isEmpty() && !other.ownHash.isEmpty()) {
            return !ownHash.equals(other.ownHash);
        }
        return !hash.isEmpty() && !other.hash.isEmpty() && !hash.equals(other.hash);
    }

    /** Whether an operator would call both the same: at most helpers differ that the kit does not use. */
    public boolean isSameAs(KitVersion other) {
        return version.equals(other.version) && hash.isEmpty() == other.hash.isEmpty() && !differsFrom(other);
    }

    /** The hash that operators see. */
    public String shownHash() {
        return ownHash.isEmpty() ? hash : ownHash;
    }

    /** The version and the beginning of the hash, for display. */
    public String text() {
        var shown = shownHash();
        var start = shown.length() <= SHOWN ? shown : shown.substring(0, SHOWN) + "..";
        return (version + " " + start).strip();
    }
}

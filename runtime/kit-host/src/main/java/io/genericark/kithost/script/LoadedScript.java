package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.RefusedFile;
import io.genericark.kithost.files.FoundKit;
import io.genericark.kithost.files.OwnFiles;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the scripts directory as it was last read. Both a kit and a refusal mean that the entry has become invalid and its
 * last good version stays in use.
 *
 * @param source the entry
 * @param copy the copy of the directory that it was read from
 * @param version the version of its files and of the helpers that it may use
 * @param kit the usable kit
 * @param refusal why its current version cannot be used
 * @param cause of the refusal, if there is one
 */
record LoadedScript(
        String source,
        Path copy,
        Version version,
        Optional<FoundKit> kit,
        Optional<String> refusal,
        RefusedFile.Cause cause) {

    private static final int SHOWN = 12;

    /**
     * A version of files.
     *
     * @param hash the hash of their contents
     * @param key the hash, and everything else whose change requires loading them again
     * @param own the files that a kit in JavaScript or Python uses among them
     */
    record Version(String hash, String key, OwnFiles own) {

        /** The version of files that cannot be read. */
        static final Version NONE = new Version("", "", OwnFiles.NONE);
    }

    static LoadedScript helper(String source, Path copy, Version version) {
        return new LoadedScript(source, copy, version, Optional.empty(), Optional.empty(), RefusedFile.Cause.FAULTY);
    }

    static LoadedScript kit(FoundKit kit, Path copy, Version version) {
        return new LoadedScript(
                kit.source(), copy, version, Optional.of(kit), Optional.empty(), RefusedFile.Cause.FAULTY);
    }

    static LoadedScript refused(String source, Path copy, Version version, String why) {
        return new LoadedScript(source, copy, version, Optional.empty(), Optional.of(why), RefusedFile.Cause.FAULTY);
    }

    static LoadedScript undecided(String source, Path copy, Version version, LoadTimeoutException timeout) {
        String why = timeout.getMessage() + "; loading it will be retried";
        var cause = timeout.waitedForPython() ? RefusedFile.Cause.PYTHON_STARTING : RefusedFile.Cause.TIMED_OUT;
        return new LoadedScript(source, copy, version, Optional.empty(), Optional.of(why), cause);
    }

    /** Whether another attempt with the same files may have a different result. */
    boolean undecided() {
        return cause != RefusedFile.Cause.FAULTY;
    }

    /** Whether the script is up to date for this version of its files, and need not be read again. */
    boolean isStill(Version there) {
        return !undecided() && version.key().equals(there.key());
    }

    /** Whether the file is a helper: it neither is nor looks like a kit. */
    boolean isHelper() {
        return kit.isEmpty() && refusal.isEmpty();
    }

    /** A copy with an updated version, for when the helpers are known. */
    LoadedScript with(Version known) {
        boolean current = refusal.isEmpty();
        return new LoadedScript(
                source,
                copy,
                known,
                kit.map(each -> current ? new FoundKit(each.kit(), each.source(), known.hash(), known.own()) : each),
                refusal,
                cause);
    }

    /** Keeps the last good version if there is none now. An entry that was a kit never silently becomes a helper. */
    LoadedScript after(@Nullable LoadedScript before) {
        Optional<FoundKit> last = before == null ? Optional.empty() : before.kit;
        if (last.isEmpty()
                || (kit.isPresent()
                        && !ExecutableKit.isTruncated(
                                last.get().kit(), kit.get().kit()))) {
            return this;
        }
        String why = kit.isPresent()
                ? source + " " + ExecutableKit.IS_EMPTY
                : refusal.orElse("it no longer has a kit object or functions; delete the file if this is intended");
        String stays =
                "; the previous version stays in use (" + last.get().ownHash().substring(0, SHOWN) + ")";
        return new LoadedScript(
                source, before == null ? copy : before.copy, version, last, Optional.of(why + stays), cause);
    }
}

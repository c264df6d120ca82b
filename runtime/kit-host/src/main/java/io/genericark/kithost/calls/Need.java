package io.genericark.kithost.calls;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a script may use, as declared by {@code needs} in its description. */
public enum Need {
    /** Running programs, also as another user, and adding release steps. */
    EXEC,
    /** Listing processes and sending them signals. */
    PROCESSES,
    /** Reading, writing and removing files, listing directories. */
    FILES,
    /** Connections and DNS queries. */
    NETWORK,
    /** Passing secrets to the programs that it runs. */
    SECRETS;

    /** The word in {@code needs}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Finds a need by its word. */
    static Optional<Need> of(String word) {
        return Arrays.stream(values()).filter(need -> need.word().equals(word)).findFirst();
    }
}

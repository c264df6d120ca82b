package io.genericark.durable;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Which consensus log a state directory holds, if any.
 *
 * @param nonce created with the directory, and renewed whenever its log was lost: votes cast under another nonce are
 *     lost
 * @param formation whose log it holds; null while it is empty
 * @param entry how the node joined that log
 * @param store where the object is that votes in that log, too; null when only nodes vote
 * @param storeId the name of that object; null for the one that the log was formed with
 */
public record LogOwnership(
        UUID nonce,
        @Nullable Formation formation,
        Entry entry,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String store,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID storeId) {
    /** How a node joins a log. */
    public enum Entry {
        /** The node has entered the log as one of the first voters, which have no earlier votes to lose. */
        FOUNDER,
        /** The other nodes have added this node to an existing log. */
        ADDED
    }

    static LogOwnership empty() {
        return new LogOwnership(UUID.randomUUID(), null, Entry.FOUNDER, null, null);
    }

    /** A copy for the next log, in which the store at this location votes. */
    public LogOwnership withStore(String location) {
        return withStore(location, null);
    }

    /** A copy in which another store votes, or none if {@code address} is null. */
    public LogOwnership withStore(@Nullable String address, @Nullable UUID id) {
        return new LogOwnership(nonce, formation, entry, address, id);
    }

    public boolean hasLog() {
        return formation != null;
    }
}

package io.genericark.store;

import io.genericark.core.Diagnostic;
import io.genericark.core.state.StoreVote;

/** What has come of a node's attempt to read or write the vote of the shared object. Times are of the machine's boot clock. */
public sealed interface StoreAnswer {
    /**
     * The object as it was read.
     *
     * @param askedAt when the question was sent, in nanoseconds
     */
    record Seen(StoreVote vote, long writes, long askedAt) implements StoreAnswer {}

    /**
     * The object has this vote.
     *
     * @param sentAt when the first attempt to write it was sent, in nanoseconds
     */
    record Written(StoreVote vote, long writes, long sentAt) implements StoreAnswer {}

    /** Nothing was written, because another node was faster. The caller has to read again. */
    record Overtaken() implements StoreAnswer {}

    /** The write may have happened, or may still happen. The same write may be requested again, and counts from its first attempt. */
    record Unknown(Diagnostic problem) implements StoreAnswer {}

    /** The object cannot be used until somebody has solved the problem, or the network works again. */
    record Unavailable(Diagnostic problem) implements StoreAnswer {}
}

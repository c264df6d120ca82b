package io.genericark.history;

import io.genericark.core.history.Operation;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Where operations are kept. Blocks on the disk. One thread writes; any thread may call {@link #find}. */
interface HistoryStore {
    /** The last checkpoint; empty when there is none, or it cannot be read. */
    Optional<Checkpoint> checkpoint();

    /** The last entries of this log. */
    LastEntries written(UUID log);

    /** Adds entries, all or none. */
    void append(UUID log, List<HistoryEntry> entries) throws IOException;

    void save(Checkpoint checkpoint) throws IOException;

    /**
     * The latest of these operations, in the order in which they ended, and what cannot be read.
     *
     * @param wanted may get an operation without its steps
     * @param part what to keep of each in memory
     */
    History find(Predicate<Operation> wanted, UnaryOperator<Operation> part, int count);
}

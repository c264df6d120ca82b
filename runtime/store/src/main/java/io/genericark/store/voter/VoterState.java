package io.genericark.store.voter;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;

/**
 * What a voter must never forget. Immutable.
 *
 * @param term the newest term that it knows
 * @param votedFor its vote in this term
 * @param snapshot replaces the beginning of the log
 * @param entries the rest of the log, without a gap
 */
public record VoterState(long term, @Nullable PeerId votedFor, Snapshot snapshot, List<LogEntryProto> entries) {
    /** A voter that has never voted and has no log. */
    public static final VoterState EMPTY = new VoterState(0, null, Snapshot.NONE, List.of());

    /**
     * The state of the machine at one place of the log.
     *
     * @param last the newest entry that it includes
     * @param voters the newest entry up to there that names the voters
     */
    public record Snapshot(TermIndex last, @Nullable LogEntryProto voters, ByteString state) {
        static final Snapshot NONE = new Snapshot(TermIndex.INITIAL_VALUE, null, ByteString.EMPTY);
    }

    public VoterState {
        entries = List.copyOf(entries);
        long next = snapshot.last().getIndex() + 1;
        if (!entries.isEmpty() && entries.getFirst().getIndex() != next) {
            throw new IllegalArgumentException(
                    "the log continues with entry " + entries.getFirst().getIndex() + " instead of " + next);
        }
    }

    /** The newest entry of the log. */
    public TermIndex last() {
        return entries.isEmpty() ? snapshot.last() : TermIndex.valueOf(entries.getLast());
    }

    /** Whether the log has this entry, or has replaced it by the snapshot. */
    public boolean covers(TermIndex entry) {
        return entry.getIndex() < snapshot.last().getIndex() || entry.equals(at(entry.getIndex()));
    }

    /** Whether this voter has the entry. One that the snapshot includes was committed, so it is the same for every leader. */
    private boolean has(LogEntryProto offered) {
        return offered.getIndex() <= snapshot.last().getIndex() || covers(TermIndex.valueOf(offered));
    }

    /** The entry with this index; null when it is not in the log, or older than the snapshot. */
    public @Nullable TermIndex at(long index) {
        long place = index - snapshot.last().getIndex() - 1;
        if (place == -1) {
            return snapshot.last();
        }
        return place >= 0 && place < entries.size() ? TermIndex.valueOf(entries.get((int) place)) : null;
    }

    /** The entries from this index on. */
    public List<LogEntryProto> from(long index) {
        long place = Math.max(0, index - snapshot.last().getIndex() - 1);
        return place < entries.size() ? entries.subList((int) place, entries.size()) : List.of();
    }

    /** A copy in the given term, without a vote, if that term is newer. */
    public VoterState inTerm(long newest) {
        return newest > term ? new VoterState(newest, null, snapshot, entries) : this;
    }

    public VoterState votingFor(PeerId candidate) {
        return new VoterState(term, candidate, snapshot, entries);
    }

    /** A copy with these entries appended, which must connect to the log. A conflicting entry is dropped, with everything after it. */
    public VoterState appending(List<LogEntryProto> offered) {
        int known = 0;
        while (known < offered.size() && has(offered.get(known))) {
            known++;
        }
        if (known == offered.size()) {
            return this;
        }
        List<LogEntryProto> unknown = offered.subList(known, offered.size());
        long kept = unknown.getFirst().getIndex() - snapshot.last().getIndex() - 1;
        List<LogEntryProto> log = new ArrayList<>(entries.subList(0, (int) kept));
        log.addAll(unknown);
        return new VoterState(term, votedFor, snapshot, log);
    }

    /** A copy with the leader's snapshot installed. The log after the snapshot is kept if it continues the snapshot. */
    public VoterState installing(Snapshot newer) {
        List<LogEntryProto> rest = covers(newer.last()) ? from(newer.last().getIndex() + 1) : List.of();
        return new VoterState(term, votedFor, newer, rest);
    }

    /**
     * A copy compacted with a snapshot that a peer has taken of the same log. Unchanged if this voter has a newer snapshot,
     * or lacks the snapshot's last entry.
     */
    public VoterState compacted(TermIndex upTo, ByteString state) {
        if (upTo.getIndex() <= snapshot.last().getIndex() || !covers(upTo)) {
            return this;
        }
        LogEntryProto voters = snapshot.voters();
        for (LogEntryProto entry : entries) {
            boolean newer = voters == null || entry.getIndex() > voters.getIndex();
            if (newer && entry.hasConfigurationEntry() && entry.getIndex() <= upTo.getIndex()) {
                voters = entry;
            }
        }
        return installing(new Snapshot(upTo, voters, state));
    }
}

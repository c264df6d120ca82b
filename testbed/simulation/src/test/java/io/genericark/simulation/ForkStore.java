package io.genericark.simulation;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Safeguard;
import io.genericark.core.node.Effect;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.StoreVote;

/** The object of a store in a {@link ForkWorld}, with the checks that a node makes before it uses it. Each request is atomic. */
final class ForkStore {
    private static final Diagnostic UNUSABLE =
            Diagnostic.error(Message.of("the store cannot be used"), Message.EMPTY, Message.EMPTY);

    private final ForkWorld world;
    private StoreVote vote = StoreVote.resting(0, 0);
    private long writes = 1;
    private Lineage lineage = Lineage.NONE;
    private ForkLog log = ForkLog.EMPTY;

    ForkStore(ForkWorld world) {
        this.world = world;
    }

    ForkStore copy() {
        var copy = new ForkStore(world);
        copy.restore(this);
        return copy;
    }

    void restore(ForkStore backup) {
        vote = backup.vote;
        writes = backup.writes;
        lineage = backup.lineage;
        log = backup.log;
    }

    private boolean opensFor(ForkMachine machine) {
        if (world.safeguards.contains(Safeguard.STORE_CONTINUES_HISTORY)
                && machine.lineage().relationTo(lineage).isDiverged()) {
            world.diverged(machine);
            return false;
        }
        if (writes < Math.max(machine.seenWrites, vote.of() == null ? machine.writesSeenByPeer : 0)) {
            return false;
        }
        machine.seenWrites = writes;
        return true;
    }

    NodeEvent read(ForkMachine by, String id, long askedNanos) {
        return opensFor(by)
                ? new NodeEvent.StoreRead(id, vote, writes, askedNanos)
                : new NodeEvent.StoreUnreachable(UNUSABLE);
    }

    NodeEvent write(ForkMachine by, Effect.WriteStore write, long sentNanos) {
        if (!opensFor(by)) {
            return new NodeEvent.StoreWriteFailed(write.store(), UNUSABLE);
        }
        if (write.over() != writes) {
            return new NodeEvent.StoreWriteRefused();
        }
        vote = write.vote();
        return written(by, write.store(), sentNanos);
    }

    private NodeEvent written(ForkMachine by, String id, long sentNanos) {
        writes++;
        by.seenWrites = writes;
        lineage = lineage.orLonger(by.lineage());
        return new NodeEvent.StoreWritten(id, vote, writes, sentNanos);
    }

    /** Whether the store votes for this machine in the log. */
    boolean follows(ForkMachine machine) {
        var isOwn = world.safeguards.contains(Safeguard.VOTE_NAMES_PROCESS)
                ? vote.isOf(machine.id, machine.firstIncarnation())
                : machine.id.equals(vote.of());
        return isOwn && opensFor(machine);
    }

    ForkLog log() {
        return log;
    }

    /** Stores the entries of its holder before that one applies them. */
    NodeEvent append(ForkMachine leader, ForkLog entries) {
        log = log.following(entries);
        return written(leader, "store", world.agenda.now());
    }
}

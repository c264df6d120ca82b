package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;

/** The progress of a change of the store. */
public final class StoreChangeView {
    private StoreChangeView() {}

    /** The progress of a removal, which ends when no lease by the store runs any more. Only then does the cluster accept the next change. */
    public static Progress removal(ClusterSnapshot snapshot) {
        var state = snapshot.state();
        if (state.store() != null || state.reconfiguration().store() != null) {
            return new Progress.Failed(Message.of("another command has changed the store. Next: ark history events"));
        }
        return state.votersConfirmed().containsAll(state.nodes().keySet())
                ? new Progress.Done(Message.of("this cluster has no store"))
                : new Progress.Going(Message.of("both nodes confirm that the store no longer votes"));
    }

    /**
     * The progress of a store change, which ends when both nodes know that the chosen store votes, or it was dropped. A
     * node that does not know it yet could not continue alone.
     */
    public static Progress progress(ClusterSnapshot snapshot) {
        var state = snapshot.state();
        var chosen = state.reconfiguration().store();
        var voting = state.store();
        if (chosen != null) {
            return new Progress.Going(
                    chosen.isFound(state)
                            ? Message.of("both nodes have found {}; it does not vote yet", chosen.address())
                            : Message.of("both nodes look for {}", chosen.address()));
        }
        var dropped = state.events().reversed().stream()
                .filter(event ->
                        event.message().is(MessageId.STORE_CHOSEN, MessageId.STORE_NOT_CHANGED, MessageId.STORE_ADDED))
                .findFirst()
                .map(ClusterEvent::message)
                .filter(message -> message.is(MessageId.STORE_NOT_CHANGED));
        if (dropped.isPresent() || voting == null) {
            return new Progress.Failed(Message.of(
                    "{}. Next: ark history events",
                    dropped.orElse(Message.of("the store was not added: another command has undone this"))));
        }
        return state.votersConfirmed().containsAll(state.nodes().keySet())
                ? new Progress.Done(Message.of("the store {} votes", voting.place()))
                : new Progress.Going(Message.of("both nodes confirm that {} votes", voting.place()));
    }
}

package io.genericark.kithost.supervision;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the kit-host does around the kit in one start, stop or check. It reports facts; the core decides from them whether the resource has
 * stopped. Used by the action's thread; blocks.
 */
public interface Supervision {

    /**
     * The end of the action.
     *
     * @param leftovers the processes that the kit's stop has not ended in good order, for display
     */
    record Result(Reply reply, Optional<Observation> observation, List<String> leftovers) {}

    static boolean covers(ActionRequest request) {
        return Set.of(KitAction.RESTORE, KitAction.RECOVER, KitAction.QUICK_CHECK, KitAction.REMOVE, KitAction.UNFOLLOW)
                .contains(request.action());
    }

    /** Performs the action with one version of the kit. After an edit, another version may follow. */
    Reply perform(KitCalls calls) throws KitException, InterruptedException;

    /** Takes the place of {@link #perform} if this version cannot be called, as with a wrong parameter. */
    Reply refuse(KitCalls calls, Reply refusal) throws InterruptedException;

    /** Completes the action, after the last version has replied. */
    Result finish(Reply reply) throws InterruptedException;

    /** Whether a recover has asked the service to stop, or has met one that answers nothing. One that waits for a reload has done neither. */
    default boolean hasWaitedForTheEnd() {
        return false;
    }

    /** A start has left a process, which writes to these files. Any thread. */
    default void leftProcess(List<Path> outputFiles) {}

    /** The kit's remove has sent a signal. Called by the thread of that remove, while the action waits for it. */
    default void signalled(long pid, Signals.Signal signal) {}

    /** See {@link io.genericark.kitclient.protocol.MarkedContext#tryFollowing}. Any thread. */
    default boolean tryFollowing(List<Path> outputFiles) {
        return false;
    }
}

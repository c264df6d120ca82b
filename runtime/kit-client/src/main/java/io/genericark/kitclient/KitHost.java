package io.genericark.kitclient;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.release.ReleaseCommand;
import java.util.SortedSet;

/**
 * The process that runs kits, as the node loop sees it. No method blocks; answers go to a {@link KitHostListener}. After the
 * host has died, all methods do nothing: the node starts a new one.
 */
public interface KitHost {

    /** Starts an action. It is answered by exactly one {@code onFinished}, unless the host dies. */
    void start(ActionRequest request);

    /** Cancels an action; its {@code onFinished} follows when nothing of it runs any more. Repeatable. */
    void cancel(long actionId);

    /**
     * Allows actions to write until the given time.
     *
     * @param boottimeNanos by {@link io.genericark.process.Boottime}; 0 revokes the permission
     */
    void leaseUntil(long boottimeNanos);

    /** Sets the time limit for one external call, for running actions too. */
    void longestCall(long millis);

    /** Sets what the host starts when both node and guard have died; the last call counts. */
    void whenOrphaned(ReleaseCommand command);

    /** Warms up these kits in the background, so that their first action is as fast as later ones. Repeatable. */
    void prepare(SortedSet<String> kits);

    /** Requests another {@code onReady} with the kits as they are on disk now. */
    void describe();

    /**
     * Requests the description of one kit, which may be one that is created on demand. Answered by one {@code onDescribed},
     * unless the host dies.
     *
     * @param number the answer carries it
     */
    void describeKit(long number, String name);

    /** Kills the host and its running actions (SIGKILL). {@code onDied} follows. Repeatable. */
    void end();
}

package io.genericark.kithost.supervision;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** One version of a kit, as one action calls it. Whatever the kit throws is in its reply. */
public interface KitCalls {
    /** The part of the action's time that is kept for its answer. */
    Duration RESERVE = Duration.ofMillis(500);

    RecoveryKit kit();

    ActionRequest request();

    HostContext context();

    /** Calls the kit on this thread, with the context and the time of the action. */
    Reply call(KitAction action);

    /** Calls the kit on a thread of its own, with its own timeout and processes. A check gets a closed gate. */
    Reply callWithin(KitAction action, Duration timeout) throws InterruptedException;

    /** Runs a program without the kit's user and surroundings, and kills what it leaves running. */
    ChildResult runAsRoot(ExecRequest program) throws KitException, InterruptedException;

    /** Calls the check, for no longer than this or {@link #timeForCheck}. */
    default Reply checkWithin(Duration longest) throws InterruptedException {
        Duration timeout = Collections.min(List.of(longest, timeForCheck()));
        return timeout.toMillis() > 0
                ? callWithin(KitAction.QUICK_CHECK, timeout)
                : Reply.of(Outcome.UNKNOWN, "no time is left");
    }

    /** Those of the resource's policy, or outside of a cluster those of the kit. */
    default ActionTimeouts timeouts() {
        return request().facts().timeouts().orElse(kit().descriptor().timeouts());
    }

    /** The time for a check within this action; less than a millisecond if that has none left. */
    default Duration timeForCheck() {
        return Collections.min(
                List.of(timeouts().quickCheck(), context().timeLeft().minus(RESERVE)));
    }
}

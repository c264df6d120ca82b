package io.genericark.aws;

import io.genericark.api.Plannable;
import java.util.List;

/**
 * One write that a kit plans to make. Idempotent.
 *
 * <p>Changes with the same {@linkplain Plannable.Step#target() target} are made in the order of the plan, those with
 * different targets concurrently, unless one {@linkplain #after names} the other.
 */
public interface Change {

    /** The reason of a {@linkplain Reconciliation#rewrites rewrite}. */
    String REWRITE = "a takeover writes it anyway, because AWS may show an old state";

    /** The change as shown to operators: what changes, from what to what, and why. */
    Plannable.Step step();

    /** How much a restore depends on this change. */
    default Necessity necessity() {
        return Necessity.NEEDED;
    }

    /**
     * The targets that must be written before this one, if the same plan changes them: if one of them fails, this one is not
     * written. Must not contain cycles.
     */
    default List<String> after() {
        return List.of();
    }

    /** What a change is for. */
    enum Necessity {
        /** A restore makes this change. If it cannot, the restore fails unless the resource is in service all the same. */
        NEEDED,
        /**
         * Without it the resource is in service on this node, but not reachable from everywhere. A restore makes it, after what is
         * needed; if that fails, the restore succeeds with a warning. A check that finds it missing returns DRIFTED.
         */
        DEFERRABLE,
        /** A restore makes this change too, but the resource is in service without it: a check only warns. */
        WISHED
    }
}

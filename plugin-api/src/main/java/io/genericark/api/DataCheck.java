package io.genericark.api;

import java.util.List;

/**
 * A kit whose resource has a copy of its data on each node. Once it has reported, the cluster places the resource only on nodes whose copy
 * it has called {@link State#CURRENT}.
 *
 * <p>Reports arrive seconds late. Storage that must lose no acknowledged write also has to hold writes back when it loses a peer, until
 * {@code ark data outdate} has succeeded.
 */
public interface DataCheck {

    /** The state of a copy. */
    enum State {
        /** The copy has every acknowledged write. */
        CURRENT,
        /** The copy is intact, but may lack acknowledged writes. */
        OUTDATED,
        /** The copy cannot be read: it is being synchronised, or its disk has failed. */
        INCONSISTENT,
        /** The copy has writes that the owner's copy lacks, and the other way round. */
        SPLIT_BRAIN
    }

    /**
     * One node's copy. Each change is written to the cluster's log, so the texts contain nothing that changes all the time, such as a
     * percentage.
     *
     * @param node the name of the node
     * @param state the state of its copy
     * @param why the reason; may be empty
     * @param next what makes it current; empty when nobody has to do anything
     */
    record Copy(String node, State state, String why, String next) {}

    /**
     * Reads the state of the copies. The owner does this every few seconds while the resource is in service. It changes nothing, and its gate
     * is closed. Same threads, deadline and errors as {@link RecoveryKit#quickCheck}.
     *
     * @param ctx the resource and the conditions of this call
     * @return the copies whose state is known, including that of this node. The others keep the state that they had, so a lost peer may be
     *     left out only while no write can be acknowledged without it
     * @throws KitException if it could not be checked; all copies keep their state then
     */
    List<Copy> dataCheck(KitContext ctx) throws KitException;
}

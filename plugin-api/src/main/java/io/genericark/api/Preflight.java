package io.genericark.api;

import java.util.List;

/** A kit that can check its permissions and prerequisites before they are needed. */
public interface Preflight {

    /**
     * Checks what {@code restore} and {@code quickCheck} need on this node. Changes nothing (dry-run calls are allowed).
     * Same threads, deadline and errors as {@link RecoveryKit#quickCheck}. Called on every node of the resource, from time to time and
     * on request, whether or not the resource is in service there. A periodic call is cancelled as soon as any other action of the resource is due,
     * and a requested one when the resource is started, recovered or stopped, or may have failed.
     *
     * @param ctx the resource and the conditions of this call
     * @return everything that was checked, including what is fine
     * @throws KitException if nothing could be checked
     */
    List<Finding> preflight(KitContext ctx) throws KitException;

    /**
     * The preflight for {@code ark doctor --deep}, which runs once a night. It may also report what an operator may have intended, such as a subnet
     * without a route to a VIP: only a finding that earlier rehearsals did not have is an alert, and findings are compared by their severity and
     * {@code what}. Otherwise like {@link #preflight}, except that a quickCheck waits for it.
     *
     * @param ctx the resource and the conditions of this call
     * @return everything that was checked; by default what {@link #preflight} returns
     * @throws KitException if nothing could be checked
     */
    default List<Finding> deepPreflight(KitContext ctx) throws KitException {
        return preflight(ctx);
    }

    /** How much a finding matters. */
    enum Severity {
        /** No problem. */
        OK,
        /** Could not be checked. No problem is known, but {@code restore} may still fail. */
        UNKNOWN,
        /** Works, but needs attention. */
        WARNING,
        /** {@code restore} would fail. */
        ERROR,
        /**
         * Another machine holds something that the resource needs, such as an address. The node reports {@link #OK} if the
         * resource is in service on another node, otherwise {@link #UNKNOWN}.
         */
        HELD,
        /**
         * It is missing, but a child of the resource may provide it, such as an address to listen on. The node reports {@link #OK} if
         * such a resource is not in service on this node, otherwise {@link #ERROR}.
         */
        DEPENDENT,
        /** As {@link #DEPENDENT}, for a file, a directory or a device. No address provides one, so an address is no excuse. */
        ABSENT
    }

    /**
     * The result of one check.
     *
     * @param severity how much it matters
     * @param what what was checked, such as {@code ec2:ReplaceRoute}
     * @param why what was found
     * @param next what the operator should do; empty if nothing
     */
    record Finding(Severity severity, String what, String why, String next) {}
}

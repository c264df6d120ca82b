package io.genericark.api;

import java.util.List;

/** A kit that supports dry runs: it can list what {@code restore} would change now. */
public interface Plannable {

    /**
     * Lists what {@code restore} on this node would change, in order. Reads only; its gate is not needed. Same threads,
     * deadline and errors as {@link RecoveryKit#quickCheck}.
     *
     * @param ctx the resource and the conditions of this call
     * @return the plan; without steps if nothing needs to change
     * @throws KitException if the plan could not be made
     */
    Plan plan(KitContext ctx) throws KitException;

    /**
     * The changes that a restore would make.
     *
     * @param steps the changes, in the order in which they would be made
     * @param remarks what was found and would not be changed, and why (routes that belong to others, unreachable regions)
     */
    record Plan(List<Step> steps, List<String> remarks) {
        /** Makes defensive copies of the collections. */
        public Plan {
            steps = List.copyOf(steps);
            remarks = List.copyOf(remarks);
        }
    }

    /**
     * One change.
     *
     * @param target what is changed, such as {@code ap-northeast-1 rtb-1 10.0.0.7/32}
     * @param change from what to what, such as {@code eni-a -> eni-b}
     * @param why the reason for the change
     */
    record Step(String target, String change, String why) {}
}

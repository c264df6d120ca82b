package io.genericark.shell.definition;

/** What happens to things that a cluster has and a definition lacks. */
public enum Surplus {
    /** What the definition lacks stays in the cluster, and the plan names it. */
    KEEP,
    /** What the definition lacks is deleted, so that the cluster is exactly as defined. */
    DELETE
}

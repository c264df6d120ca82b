package io.genericark.core.state;

/** What a node is for. Both vote; only a {@code VOTER} may hold resources. */
public enum NodeRole {
    VOTER,
    WITNESS
}

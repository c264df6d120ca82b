package io.genericark.core.placement;

/** What a person says when a hierarchy with {@link Failover#ASK} would fail over, or what counts when nobody answers. */
public enum FailoverAnswer {
    APPROVE,
    REJECT
}

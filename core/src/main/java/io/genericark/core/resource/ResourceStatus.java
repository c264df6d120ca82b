package io.genericark.core.resource;

/** What a node last reported about a resource: its state there, a note for the operator, and the epoch. */
public record ResourceStatus(ResourceState state, String note, long epoch, long sinceMillis) {
    public static final ResourceStatus OUT = new ResourceStatus(ResourceState.OSU, "", 0, 0);
}

package io.genericark.core.resource;

import io.genericark.core.Message;

/** What a node last reported about a resource: its state there, a note for the operator, and the epoch. */
public record ResourceStatus(ResourceState state, Message remark, long epoch, long sinceMillis) {
    public static final ResourceStatus OUT = new ResourceStatus(ResourceState.OSU, Message.of(""), 0, 0);

    /** The remark in English. */
    public String note() {
        return remark.text();
    }

    public CheckVerdict verdict() {
        return CheckVerdict.of(remark);
    }
}

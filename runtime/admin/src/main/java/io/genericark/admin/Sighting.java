package io.genericark.admin;

import io.genericark.core.Message;
import io.genericark.core.Tag;

/**
 * What a probe has found of a resource on a node that does not have it in service.
 *
 * @param detail what the kit has seen, or why that is not known
 * @param stop how to stop it on that node; empty if the kit does not say
 */
public record Sighting(Tag tag, Verdict verdict, Message detail, Message stop) {
    public enum Verdict {
        /** It runs on that node, by a check that reads only the node. */
        RUNNING,
        /** A check has passed that may pass on every node. It counts only if the same check fails on another one. */
        HEALTHY,
        STOPPED,
        /** The check gave no answer. */
        UNKNOWN,
        /** The resource has no check that may be asked there. */
        NOT_ASKED
    }

    public static Sighting of(Tag tag, Verdict verdict) {
        return new Sighting(tag, verdict, Message.EMPTY, Message.EMPTY);
    }
}

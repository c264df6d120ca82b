package io.genericark.core.node;

import io.genericark.core.PersistentMap;
import io.genericark.core.Tag;

/**
 * The actions of a node's resources, indexed so that a step need not search for them. Derived from {@link NodeView#locals}.
 *
 * @param running the resource of each action that has not answered, by the id of the action
 * @param due when the next action of each idle resource is due
 */
public record ActionIndex(PersistentMap<Long, Tag> running, Timetable<Tag> due) {
    static final ActionIndex EMPTY = new ActionIndex(PersistentMap.<Long, Tag>empty(), Timetable.<Tag>empty());

    /** The index for the resources as they are at the end of this step. */
    public static ActionIndex after(NodeStep step) {
        var index = step.before.actions();
        for (var tag : step.changedLocals()) {
            index = index.with(tag, step.before.local(tag), step.local(tag));
        }
        if (step.changed.isAll()) {
            for (var local : step.locals.entrySet()) {
                index = index.with(local.getKey(), local.getValue(), local.getValue());
            }
        }
        return index;
    }

    private ActionIndex with(Tag tag, LocalResource before, LocalResource now) {
        var ended = before.running();
        var started = now.running();
        var rest = ended == null ? running : running.without(ended.actionId());
        return started == null
                ? new ActionIndex(rest, due.with(tag, now.nextActionNanos()))
                : new ActionIndex(rest.with(started.actionId(), tag), due.without(tag));
    }
}

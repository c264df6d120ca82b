package io.genericark.core.node;

import org.jspecify.annotations.Nullable;

/**
 * How far the last repair of a resource has come on this node; see {@code Repairs}.
 *
 * @param cause the failure that it repairs; null at the stage {@code NONE}
 */
public record RepairProgress(Stage stage, LocalState.@Nullable Failed cause) {
    public static final RepairProgress NONE = new RepairProgress(Stage.NONE, null);

    /** The stages in their order. A kit's own recover skips those of the restart. */
    public enum Stage {
        /** There has been no repair, or the last one has helped. */
        NONE,
        STOPPING,
        STARTING,
        /** No regular check has passed since the repair. */
        ON_TRIAL
    }

    public RepairProgress at(Stage next) {
        return new RepairProgress(next, cause);
    }

    public boolean isRestart() {
        return stage == Stage.STOPPING || stage == Stage.STARTING;
    }
}

package io.genericark.awssim.world.route53;

/** One change of a batch. */
public record RecordChange(Action action, RecordSet record) {

    /** The action of a change. */
    public enum Action {
        CREATE,
        DELETE,
        UPSERT
    }
}

package io.genericark.core.resource;

/** What a kit can do with a resource. */
public enum Action {
    RESTORE("restore"),
    REMOVE("remove"),
    QUICK_CHECK("quickCheck"),
    RECOVER("recover"),
    DEEP_CHECK("deepCheck"),
    /** Runs next to the other actions, and says nothing about the state of the resource. */
    PREPARE_MOVE("prepareMove"),
    /** A quickCheck that may change nothing, of a resource that is being stopped. */
    PROBE("quickCheck");

    private final String word;

    Action(String word) {
        this.word = word;
    }

    /** The name of the action in the kit contract. */
    public String word() {
        return word;
    }
}

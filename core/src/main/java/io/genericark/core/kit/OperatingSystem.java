package io.genericark.core.kit;

/** What a node runs its resources on. */
public enum OperatingSystem {
    LINUX("Linux"),
    WINDOWS("Windows");

    private final String text;

    OperatingSystem(String text) {
        this.text = text;
    }

    /** Whether services can outlast their node process. Windows ends them with the last process of the node. */
    public boolean canLeaveRunning() {
        return this == LINUX;
    }

    public String text() {
        return text;
    }
}

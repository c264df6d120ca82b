package io.genericark.core.kit;

/**
 * The version of a plugin that all nodes must have.
 *
 * @param number the log index of its last change
 * @param jar {@link PluginJar#NONE} after it was uninstalled, so that a node that was away learns of that
 * @param previous what a rollback returns to
 */
public record ClusterPlugin(long number, PluginJar jar, PluginJar previous) {
    /** A plugin that was never changed on all nodes. */
    public static final ClusterPlugin NONE = new ClusterPlugin(0, PluginJar.NONE, PluginJar.NONE);
}

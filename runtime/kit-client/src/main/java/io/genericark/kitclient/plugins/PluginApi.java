package io.genericark.kitclient.plugins;

/** The plugin-api that this runtime offers to jars. */
public final class PluginApi {
    /** The version of plugin-api, compared with a jar's Plugin-Requires. */
    public static final String VERSION = "0.1.0";

    private PluginApi() {}
}

package io.genericark.kitclient.plugins;

import java.util.List;

/** The plugin-api that this runtime offers to jars. */
public final class PluginApi {
    /** The version of the product, without {@code -SNAPSHOT}. */
    public static final String VERSION = "0.7.0";

    /** The versions that this one is compatible with. A jar loads if its Plugin-Requires accepts one of them. */
    public static final List<String> COMPATIBLE_VERSIONS =
            List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", VERSION);

    private PluginApi() {}
}

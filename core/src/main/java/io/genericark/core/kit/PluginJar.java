package io.genericark.core.kit;

/**
 * One version of a plugin: a jar or zip. Nodes copy its content from each other; the log has only this description.
 *
 * @param file the name of the file, without a directory
 * @param version as the file declares it
 * @param digest SHA-256 of the file in hexadecimal
 */
public record PluginJar(String file, String version, String digest, long bytes) {
    public static final PluginJar NONE = new PluginJar("", "", "", 0);

    public boolean exists() {
        return !digest.isEmpty();
    }

    public boolean hasContentOf(PluginJar other) {
        return digest.equals(other.digest);
    }
}

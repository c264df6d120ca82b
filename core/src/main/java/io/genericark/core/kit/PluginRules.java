package io.genericark.core.kit;

import io.genericark.core.Message;
import java.util.Optional;

/**
 * Validates the id, name and size of a plugin that is to be installed on all nodes. Checked before a jar is copied, when the change is
 * applied, and by each node that gets a file name.
 */
public final class PluginRules {

    /** The most bytes that a jar may have. It travels over the connections of consensus, in small parts. */
    public static final long LARGEST_JAR = 64L * 1024 * 1024;

    /** The limit on plugins. Every snapshot has the descriptions of all of them. */
    public static final int MOST_PLUGINS = 100;

    private static final String ID = "[A-Za-z0-9_][A-Za-z0-9._-]{0,99}";
    private static final String FILE = "[A-Za-z0-9_][A-Za-z0-9._+-]{0,199}\\.(jar|zip)";
    private static final String DIGEST = "[0-9a-f]{64}";
    private static final int LONGEST_VERSION = 100;

    private PluginRules() {}

    /** Why this jar cannot be installed on all nodes; without a jar, only the id is checked. */
    public static Optional<Message> problem(String id, PluginJar jar) {
        if (!id.matches(ID)) {
            return Optional.of(Message.of("'{}' is not a plugin id: letters, digits, '.', '_' and '-'", id));
        }
        return jar.exists() ? problem(jar) : Optional.empty();
    }

    /** Why this jar cannot be copied between nodes. */
    public static Optional<Message> problem(PluginJar jar) {
        if (!jar.digest().matches(DIGEST) || jar.version().length() > LONGEST_VERSION) {
            return Optional.of(Message.of("{} has no valid digest or version", jar.file()));
        }
        return problem(jar.file(), jar.bytes());
    }

    /** Why a jar with this name and size is refused, before the file is read; empty if it is not. */
    public static Optional<Message> problem(String file, long bytes) {
        if (!file.matches(FILE)) {
            return Optional.of(Message.of(
                    "'{}' cannot be copied to other nodes: the name must end in .jar or .zip, and have only letters,"
                            + " digits, '.', '_', '+' and '-'. Next: rename the file",
                    file));
        }
        return bytes > LARGEST_JAR
                ? Optional.of(Message.of(
                        "{} has {} bytes; at most {} (64 MiB) are copied to other nodes. Next: copy it to each node,"
                                + " and install it there without --all-nodes",
                        file,
                        bytes,
                        LARGEST_JAR))
                : Optional.empty();
    }
}

package io.genericark.node.plugins;

import io.genericark.core.SortedMaps;
import io.genericark.core.kit.PluginJar;
import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The file {@code plugin-history} of a state directory: what this node has done to each plugin. Thread-safe; a change blocks on the disk. */
final class PluginHistory {
    private static final int CONTENT_VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final DurableFile file;
    private volatile Content content;

    /**
     * @param followed the number of the last change for all nodes that this one has carried out
     * @param previous the jar that a later change of this node alone has replaced
     */
    private record Content(SortedMap<String, Long> followed, SortedMap<String, PluginJar> previous) {
        Content {
            followed = Collections.unmodifiableSortedMap(new TreeMap<>(followed));
            previous = Collections.unmodifiableSortedMap(new TreeMap<>(previous));
        }
    }

    PluginHistory(Path stateDirectory) throws IOException {
        file = new DurableFile(stateDirectory, "plugin-history", CONTENT_VERSION);
        try {
            content = file.read() instanceof ReadResult.Present<byte[]>(byte[] json)
                    ? JSON.readValue(json, Content.class)
                    : new Content(new TreeMap<>(), new TreeMap<>());
        } catch (JacksonException e) {
            throw new IOException(file.path() + " cannot be read: " + e.getOriginalMessage(), e);
        }
    }

    boolean hasFollowed(String id, long number) {
        return content.followed().getOrDefault(id, 0L) == number;
    }

    /**
     * Records that this node has followed a cluster-wide change of a plugin. A rollback then uses the cluster's previous
     * version, not this node's.
     */
    synchronized void followed(String id, long number) throws IOException {
        if (!hasFollowed(id, number)) {
            replace(new Content(
                    SortedMaps.with(content.followed(), id, number), SortedMaps.without(content.previous(), id)));
        }
    }

    /** The jar that a rollback returns to; {@link PluginJar#NONE} when there is none. */
    PluginJar previous(String id) {
        return content.previous().getOrDefault(id, PluginJar.NONE);
    }

    Collection<PluginJar> allPrevious() {
        return content.previous().values();
    }

    synchronized void previous(String id, PluginJar jar) throws IOException {
        var before = content.previous();
        replace(new Content(
                content.followed(), jar.exists() ? SortedMaps.with(before, id, jar) : SortedMaps.without(before, id)));
    }

    private void replace(Content next) throws IOException {
        if (!next.equals(content)) {
            file.replace(JSON.writeValueAsBytes(next));
            content = next;
        }
    }
}

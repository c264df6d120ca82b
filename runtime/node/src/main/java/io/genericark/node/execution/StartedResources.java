package io.genericark.node.execution;

import io.genericark.codec.Codec;
import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.Tracking;
import io.genericark.core.stop.StopContracts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The resources that this node has started and has not seen stop. Each that the guard may be unable to stop has a file, so that the node can
 * look for it after a restart. Thread-safe; only {@link #keepIn} blocks.
 */
final class StartedResources {
    private static final Logger LOG = LoggerFactory.getLogger(StartedResources.class);
    private static final JsonMapper JSON = Codec.mapper();

    /** A resource as it was started, and what the kit-host has observed about it. */
    record Started(Tag tag, String id, String kit, SortedMap<String, String> parameters, Tracking tracking) {
        private Started with(Tracking seen) {
            return new Started(tag, id, kit, parameters, seen);
        }

        private boolean needsFile() {
            return !tracking.isKnown()
                    || StopContracts.of(CheckAfterRemove.AUTO, tracking).mayOutlastNode();
        }
    }

    private final Map<Tag, Started> started = new TreeMap<>();

    /** Those for which the core has ordered an action since the last release. */
    private final Set<Tag> owned = new HashSet<>();

    private final Object files = new Object();
    private Consumer<Tag> onChange = _ -> {};

    /** Reads what earlier runs of the node have left in this directory, and from now on has {@code writer} keep it up to date. */
    synchronized void keepIn(Path directory, Executor writer) throws IOException {

        FileAccess.CURRENT.createDirectories(directory, "rwx------"); // parameters may be passwords
        try (var found = Files.newDirectoryStream(directory, "*.json")) {
            for (var file : found) {
                try {
                    var earlier = JSON.readValue(Files.readAllBytes(file), Started.class);
                    started.put(earlier.tag(), earlier);
                } catch (IOException | JacksonException e) {
                    LOG.warn("cannot read {}, so this node does not look for that resource: {}", file, e.toString());
                }
            }
        }
        onChange = tag -> writer.execute(() -> save(directory, tag));
    }

    private void save(Path directory, Tag tag) {
        var file = directory.resolve(FileAccess.CURRENT.nameFor(tag.value()) + ".json");
        var whole = file.resolveSibling(file.getFileName() + ".new");
        synchronized (files) {
            try {
                var now = get(tag);
                if (now == null || !now.needsFile()) {
                    Files.deleteIfExists(file);
                } else {
                    FileAccess.CURRENT.move(Files.write(whole, JSON.writeValueAsBytes(now)), file);
                }
            } catch (IOException e) {
                LOG.warn(
                        "cannot update {}, which tells the next start of this node what to look for: {}",
                        file,
                        e.toString());
            }
        }
    }

    synchronized @Nullable Started get(Tag tag) {
        return started.get(tag);
    }

    synchronized void ordered(ActionOrder order) {
        if (order.action() != Action.PREPARE_MOVE) {
            owned.add(order.tag());
            var before = started.get(order.tag());
            put(new Started(
                    order.tag(),
                    order.id(),
                    order.kit(),
                    order.parameters(),
                    before == null ? Tracking.UNKNOWN : before.tracking()));
        }
    }

    synchronized void finished(ActionOrder order, FromHost.Finished answer) {
        var known = started.get(order.tag());
        var seen = KitActions.tracking(answer);
        if (order.action() == Action.RESTORE && answer.outcome().hasLeftNothing()) {
            stopped(order.tag());
        } else if (known != null && seen.isKnown()) {
            put(known.with(seen));
        }
    }

    private void put(Started next) {
        if (!next.equals(started.put(next.tag(), next))) {
            onChange.accept(next.tag());
        }
    }

    synchronized void stopped(Tag tag) {
        owned.remove(tag);
        if (started.remove(tag) != null) {
            onChange.accept(tag);
        }
    }

    /** The node no longer acts for any resource, and none of them has been removed by its kit. */
    synchronized void released() {
        owned.clear();
    }

    /** Drops a released resource, unless the core has taken it up again. */
    synchronized void forget(Tag tag) {
        if (!owned.contains(tag)) {
            stopped(tag);
        }
    }

    synchronized boolean isOwned(Tag tag) {
        return owned.contains(tag);
    }

    synchronized List<Started> all() {
        return new ArrayList<>(started.values());
    }
}

package io.genericark.node.monitoring;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds a maintenance that the package's scripts began for a restart or an upgrade, and could not end. While they work, they keep a note with
 * the name of the node and the mode that it had before. For one thread; blocks on the disk.
 */
final class UnfinishedMaintenance {
    /** The directory of the notes that a package upgrade leaves; {@code packages/systemd/functions} names the same one. */
    static final Path NOTES = Path.of("/var/lib/ark/upgrade");

    /** How long the maintenance may last before it is reported: longer than an upgrade script waits after a restart. */
    static final Duration PATIENCE = Duration.ofMinutes(5);

    private final NodeId self;
    private final Path notes;
    private @Nullable Long sinceNanos;

    /** Whether the operator has ended the maintenance, so that a remaining note says nothing about the next one. */
    private boolean wasEnded;

    UnfinishedMaintenance(NodeId self, Path notes) {
        this.self = self;
        this.notes = notes;
    }

    List<Diagnostic> find(ClusterState state, long nowNanos) {
        var node = state.nodes().get(self);
        if (node == null || !node.hasMaintenance()) {
            wasEnded |= sinceNanos != null && nowNanos - sinceNanos >= PATIENCE.toNanos();
            sinceNanos = null;
            return List.of();
        }
        if (wasEnded || !hasNote()) {
            sinceNanos = null;
            return List.of();
        }
        sinceNanos = sinceNanos == null ? nowNanos : sinceNanos;
        return nowNanos - sinceNanos < PATIENCE.toNanos()
                ? List.of()
                : List.of(Diagnostic.warning(
                        Message.of(MessageId.MAINTENANCE_NOT_ENDED),
                        Message.of("its resources are not checked, recovered or moved"),
                        Message.of("ark node maintenance {} off", self)));
    }

    /** Whether an upgrade has left a note for this node. One that may not read the notes is a witness, which has nothing to check. */
    private boolean hasNote() {
        if (!Files.isReadable(notes)) {
            return false;
        }
        try (var files = Files.newDirectoryStream(notes, Files::isReadable)) {
            for (var file : files) {
                if (List.of(self + " online", self + " standby")
                        .contains(Files.readString(file).strip())) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchFileException ended) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

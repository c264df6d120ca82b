package io.genericark.shell.setup;

import io.genericark.core.NodeId;
import io.genericark.keys.KeyFile;
import io.genericark.shell.setup.NodePlan.Origin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Sets up a machine with the {@link JoinFile} of another one.
 *
 * @param from where the file is, in the user's words
 */
public record Joining(JoinFile file, String from) {
    /** Means standard input. */
    public static final String STANDARD_INPUT = "-";

    private static final int LARGEST = 1 << 20;

    /**
     * Reads the file. Blocks.
     *
     * @throws IOException when it cannot be used; the message is for the operator
     */
    public static Joining read(String from) throws IOException {
        if (from.equals(STANDARD_INPUT)) {
            return new Joining(JoinFile.parse(Path.of("standard input"), System.in.readNBytes(LARGEST)), from);
        }
        var file = Path.of(from);
        requirePrivate(file);
        try (var in = Files.newInputStream(file)) {
            return new Joining(JoinFile.parse(file, in.readNBytes(LARGEST)), from);
        } catch (NoSuchFileException e) {
            throw new IOException(
                    file + " does not exist. Next: copy it from the first node, which has it next to its ark.conf", e);
        }
    }

    /** Fails if other users can read the join file. A pipe is private by itself. */
    private static void requirePrivate(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return;
        }
        try {
            KeyFile.requirePrivate(file);
        } catch (IOException e) {
            throw new IOException(
                    file + " holds the cluster key, and " + e.getMessage() + ". Next: chmod 600 " + file
                            + ", if no other user can have read it; otherwise start again with another key",
                    e);
        }
    }

    /** The plan for a machine that the join file already lists. */
    public NodePlan known(Place place, Optional<NodeId> name, MachineAddresses here) {
        var cluster = file.cluster();
        var self = OwnEntry.find(cluster, name, here)
                .orElseThrow(() -> new IllegalArgumentException("none of the nodes in the file, "
                        + OwnEntry.names(cluster.nodes()) + ", has an address of this machine, which has " + here.text()
                        + ". Next, to add this machine to the cluster: ark init --join " + from
                        + " --node NAME=" + here.first().orElse("ADDRESS")));
        return new NodePlan(place, cluster, self, file.key(), Origin.JOINED);
    }

    /** The plan for a machine that is to be added to the cluster. It needs no store: two nodes give theirs up when a third one joins. */
    public NodePlan added(Place place, List<NodeEntry> news, MachineAddresses here) {
        if (news.size() != 1) {
            throw new IllegalArgumentException(
                    "with --join you add this machine only. Next: run ark init on each new machine, with its own --node");
        }
        var added = news.getFirst();
        if (file.cluster().nodes().contains(added)) { // the file may list a node that was removed since
            return known(place, Optional.of(added.name()), here);
        }
        requireUnused(added);
        var all = file.cluster().with(added).withoutStore();
        var self = OwnEntry.find(all, Optional.of(added.name()), here).orElseThrow();
        return new NodePlan(place, all, self, file.key(), Origin.ADDED);
    }

    private void requireUnused(NodeEntry added) {
        for (var listed : file.cluster().nodes()) {
            var hasName = listed.name().equals(added.name());
            if (hasName || listed.address().equals(added.address())) {
                throw new IllegalArgumentException("the file already lists " + listed.name() + " at " + listed.address()
                        + ". Next: choose another " + (hasName ? "name" : "address") + "; or, if " + listed.name()
                        + " was removed, delete its line from the file");
            }
        }
    }

    /** The ports that the cluster uses. */
    public NodeEntry.Ports ports() {
        return NodeEntry.Ports.of(file.cluster().nodes().getFirst());
    }
}

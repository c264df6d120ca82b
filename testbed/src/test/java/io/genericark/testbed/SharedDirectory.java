package io.genericark.testbed;

import io.genericark.core.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A directory that each node has mounted under a name of its own: here a link, which is gone while the node is cut off. */
final class SharedDirectory implements SharedPlace {
    private final Path root;
    private final List<NodeId> nodes;
    private final Path shared;

    SharedDirectory(Path root, List<NodeId> nodes) throws IOException {
        this.root = root;
        this.nodes = nodes;
        shared = Files.createDirectory(root.resolve("shared"));
        repair();
    }

    private Path mountPoint(NodeId node) {
        return root.resolve("mounted-on-" + node);
    }

    @Override
    public String address(NodeId node) {
        return mountPoint(node).toString();
    }

    @Override
    public Map<String, String> awsVariables(NodeId node) {
        return Map.of();
    }

    @Override
    public void cutOff(NodeId node) throws IOException {
        Files.deleteIfExists(mountPoint(node));
    }

    @Override
    public void repair() throws IOException {
        for (var node : nodes) {
            if (!Files.exists(mountPoint(node))) {
                Files.createSymbolicLink(mountPoint(node), shared);
            }
        }
    }

    @Override
    public void close() {}
}

package io.genericark.core.state;

import java.util.List;

/**
 * Where the other nodes reach a node.
 *
 * @param consensus {@code host:port} of its consensus
 * @param paths {@code address:port} of its end of each communication path
 */
public record NodeAddress(String consensus, List<String> paths) {
    public NodeAddress {
        paths = List.copyOf(paths);
    }

    @Override
    public String toString() {
        return consensus + " with heartbeats at " + String.join(" ", paths);
    }
}

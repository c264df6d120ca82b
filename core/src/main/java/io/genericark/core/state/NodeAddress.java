package io.genericark.core.state;

import io.genericark.core.Message;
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

    public Message message() {
        return Message.of("{} with heartbeats at {}", consensus, Message.words(paths));
    }

    @Override
    public String toString() {
        return message().text();
    }
}

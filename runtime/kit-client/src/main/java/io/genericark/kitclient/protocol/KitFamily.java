package io.genericark.kitclient.protocol;

import java.util.List;

/**
 * Kits that are created on demand for programs that are installed on a node.
 *
 * @param name the prefix of their names, such as {@code ocf:heartbeat}
 * @param source where they come from
 * @param summary a description in one line
 * @param members the last part of each name; empty when they cannot be listed
 */
public record KitFamily(String name, String source, String summary, List<String> members) {
    public KitFamily {
        members = List.copyOf(members);
    }
}

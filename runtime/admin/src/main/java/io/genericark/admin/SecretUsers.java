package io.genericark.admin;

import io.genericark.core.state.ClusterState;
import io.genericark.text.Passwords;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** What needs each secret. A resource that runs is checked and stopped with the parameters of its start, so those count, too. Pure. */
public final class SecretUsers {
    private final SortedMap<String, SortedSet<String>> users = new TreeMap<>();

    private SecretUsers() {}

    /** The tags of resources, and {@code fencing}, by the names of the secrets. */
    public static SortedMap<String, SortedSet<String>> of(ClusterState state) {
        var found = new SecretUsers();
        state.resources().forEach((tag, resource) -> {
            found.add(tag.value(), resource.parameters());
            resource.nodeParameters().values().forEach(own -> found.add(tag.value(), own));
        });
        state.placements()
                .values()
                .forEach(placement ->
                        placement.restoredWith().forEach((tag, parameters) -> found.add(tag.value(), parameters)));
        state.nodes()
                .values()
                .forEach(node -> node.leftovers()
                        .forEach((tag, leftover) -> Stream.ofNullable(leftover.startedWith())
                                .forEach(parameters -> found.add(tag.value(), parameters))));
        if (state.fencing() != null) {
            var settings = state.fencing().settings();
            found.add("fencing", settings.parameters());
            settings.nodeParameters().values().forEach(own -> found.add("fencing", own));
        }
        return found.users;
    }

    private void add(String user, Map<String, String> parameters) {
        parameters.forEach((name, value) -> Passwords.secretOf(name, value)
                .ifPresent(secret ->
                        users.computeIfAbsent(secret, _ -> new TreeSet<>()).add(user)));
    }
}

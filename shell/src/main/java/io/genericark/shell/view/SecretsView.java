package io.genericark.shell.view;

import io.genericark.admin.AdminReply.SecretList;
import io.genericark.admin.SecretUsers;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The secrets of the cluster, and whether each node has the same value. */
public final class SecretsView {
    /** The store reads this secret where it exists, and otherwise takes the role of the machine. */
    private static final String STORE_KEYS = "store-keys";

    /** What one node has of a secret. */
    public enum Copy {
        /** No node has another value. */
        SAME,
        DIFFERS,
        /** The node has not followed the last change. */
        BEHIND,
        MISSING,
        UNUSABLE,
        /** The node does not answer, or uses another cluster key at the moment. */
        UNKNOWN;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param usedBy the tags of resources, {@code fencing} and {@code store} */
    public record Row(String name, SortedSet<String> usedBy, SortedMap<NodeId, Copy> nodes) {
        public boolean isSameEverywhere() {
            return nodes.values().stream().allMatch(Copy.SAME::equals);
        }
    }

    private SecretsView() {}

    /** One row for each secret that a node has, or that a parameter names. */
    public static List<Row> of(ClusterState state, SortedMap<NodeId, SecretList> answers) {
        var users = SecretUsers.of(state);
        var names = new TreeSet<>(users.keySet());
        answers.values().forEach(list -> names.addAll(list.secrets().keySet()));
        if (state.store() != null && names.contains(STORE_KEYS)) {
            users.computeIfAbsent(STORE_KEYS, _ -> new TreeSet<>()).add("store");
        }
        return names.stream()
                .map(name -> new Row(
                        name,
                        users.getOrDefault(name, new TreeSet<>()),
                        new TreeMap<>(state.nodes().keySet().stream()
                                .collect(Collectors.toMap(node -> node, node -> copy(state, name, node, answers))))))
                .toList();
    }

    private static Copy copy(ClusterState state, String name, NodeId node, SortedMap<NodeId, SecretList> answers) {
        var change = state.secrets().get(name);
        var own = answers.get(node);
        var held = own == null ? null : own.secrets().get(name);
        if (own == null || held == null) {
            return own == null ? Copy.UNKNOWN : Copy.MISSING;
        } else if (change != null && !change.version().equals(own.versions().get(name))) {
            return Copy.BEHIND;
        } else if (!held.problem().isEmpty()) {
            return Copy.UNUSABLE;
        } else if (answers.values().stream().anyMatch(other -> other.keyDigest() != own.keyDigest())) {
            return Copy.UNKNOWN;
        }
        var isSame = answers.values().stream()
                .flatMap(other -> Stream.ofNullable(other.secrets().get(name)))
                .allMatch(other -> !other.problem().isEmpty() || other.digest() == held.digest());
        return isSame ? Copy.SAME : Copy.DIFFERS;
    }
}

package io.genericark.shell.view;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.kit.KitInService;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A kit on all nodes, as far as they have reported it.
 *
 * @param resources tags of the resources that use it
 * @param push the number of its push, 0 when it is not pushed
 */
public record KitRow(String kit, List<String> resources, long push, List<Place> places) {
    /**
     * The kit on one node.
     *
     * @param state one word: same, differs, missing (a resource needs it there), none, unknown (not reported yet, or made on demand)
     * @param version empty when the node does not have it
     */
    public record Place(String node, String state, String version, String hash) {
        /** The text of a table cell. */
        public String text() {
            return switch (state) {
                case "unknown" -> "?";
                case "none" -> "-";
                case "missing" -> "missing!";
                default -> new KitVersion(version, hash).text() + (state.equals("differs") ? " differs!" : "");
            };
        }
    }

    public KitRow {
        resources = List.copyOf(resources);
        places = List.copyOf(places);
    }

    /** Every kit that a node has reported, that a resource names, or that was pushed. */
    public static List<KitRow> all(ClusterSnapshot snapshot) {
        var names = new TreeSet<String>(snapshot.state().kits().pushed().keySet());
        snapshot.state()
                .kits()
                .onNodes()
                .values()
                .forEach(n -> names.addAll(n.report().kits().keySet()));
        return names.stream().map(name -> of(snapshot, name)).toList();
    }

    /** One kit, even if no node has it. */
    public static KitRow of(ClusterSnapshot snapshot, String name) {
        var users = new TreeSet<Tag>();
        snapshot.state().resources().values().forEach(r -> {
            if (KitCompatibility.baseName(r.kit()).equals(name)) {
                users.add(r.tag());
            }
        });
        var reference = reference(snapshot, name, users);
        var places = new ArrayList<Place>();
        snapshot.state().nodes().values().forEach(n -> places.add(place(snapshot, name, users, reference, n)));
        var pushed = snapshot.state().kits().pushed().get(name);
        return new KitRow(name, users.stream().map(Tag::value).toList(), pushed == null ? 0 : pushed.number(), places);
    }

    private static Place place(
            ClusterSnapshot snapshot,
            String name,
            SortedSet<Tag> users,
            Optional<KitVersion> reference,
            ClusterNode node) {
        var report = snapshot.state().kits().reported(node.id(), node.incarnation());
        if (report == null || name.indexOf(':') >= 0) {
            return new Place(node.id().value(), "unknown", "", "");
        }
        var there = report.kits().get(name);
        if (there == null) {
            var needed = users.stream().anyMatch(t -> isExtended(snapshot, t, node.id()));
            return new Place(node.id().value(), needed ? "missing" : "none", "", "");
        }
        var differs = reference.filter(there::differsFrom).isPresent();
        return new Place(node.id().value(), differs ? "differs" : "same", there.version(), there.shownHash());
    }

    private static boolean isExtended(ClusterSnapshot snapshot, Tag tag, NodeId node) {
        return Objects.requireNonNull(snapshot.state().resources().get(tag))
                .priorities()
                .containsKey(node);
    }

    /** The version in service; else the version that most nodes have. */
    private static Optional<KitVersion> reference(ClusterSnapshot snapshot, String name, SortedSet<Tag> users) {
        var served = users.stream()
                .flatMap(t ->
                        Optional.ofNullable(snapshot.state().kits().served().get(t)).stream())
                .map(KitInService::kit)
                .findFirst();
        return served.or(() -> mostOften(snapshot.state().kits().onNodes().values().stream()
                .flatMap(n -> Optional.ofNullable(n.report().kits().get(name)).stream())
                .toList()));
    }

    private static Optional<KitVersion> mostOften(List<KitVersion> all) {
        return all.stream()
                .max(Comparator.comparingLong(
                        kit -> all.stream().filter(kit::isSameAs).count()));
    }
}

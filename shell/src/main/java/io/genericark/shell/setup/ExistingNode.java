package io.genericark.shell.setup;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.genericark.config.ConfigFile;
import io.genericark.config.Hocon;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.shell.session.Exit;
import io.genericark.store.objects.StoreAddress;
import io.genericark.store.objects.StoreAddressException;
import io.genericark.text.HoconFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeSet;

/** The node that this machine is configured for already. */
public record ExistingNode(NodeId name, ClusterSettings cluster, Path keyFile) {
    private static final Config REFERENCE = ConfigFactory.parseResources(
                    ConfigFile.class.getClassLoader(), "reference.conf")
            .resolve();
    private static final String SELF = "ark.node.name";

    /** Reads its configuration, if there is one. Blocks on the disk. */
    public static Optional<ExistingNode> read(Place place) {
        var file = place.config();
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            var all = HoconFile.parse(file).withFallback(REFERENCE).resolve();
            var cluster = ClusterSettings.read(all, path -> isShared(path) && isChanged(path, all));
            if (all.hasPath(ClusterSettings.STORE)) {
                var store = StoreAddress.parse(all.getString(ClusterSettings.STORE), place.directory());
                cluster = cluster.with(ClusterSettings.STORE, store.toString());
            }
            return Optional.of(new ExistingNode(
                    new NodeId(all.getString(SELF)),
                    cluster,
                    place.directory().resolve(all.getString("ark.cluster.key-file"))));
        } catch (IOException | ConfigException | IllegalArgumentException | StoreAddressException e) {
            throw Exit.REFUSED.failure(
                    "{} exists and cannot be read: {}. Nothing was changed. Next: correct it, or replace it with --force",
                    file,
                    Message.of(e));
        }
    }

    /** The plan that writes a new join file for other machines, and leaves this machine as it is. */
    public NodePlan plan(Place place) throws IOException {
        var self = cluster.node(name)
                .orElseThrow(() -> new IllegalArgumentException(
                        place.config() + " does not list " + name + " in ark.nodes. Next: correct it"));
        var key = ExistingKey.read(keyFile)
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no key file " + keyFile + ". Next: copy it from another node of the cluster"));
        return new NodePlan(place, cluster, self, key, NodePlan.Origin.PRESENT);
    }

    private static boolean isShared(String path) {
        return path.startsWith("ark.timing.") || path.equals("ark.tcp-remote");
    }

    private static boolean isChanged(String path, Config all) {
        return !REFERENCE.hasPath(path) || !REFERENCE.getValue(path).equals(all.getValue(path));
    }

    /** What the plan would change, one phrase each. Further settings that an administrator has added are no difference. */
    public List<String> differences(NodePlan plan) {
        var there = facts(name, cluster);
        var wanted = facts(plan.self().name(), plan.cluster());
        var all = new TreeSet<>(wanted.keySet());
        there.keySet().stream()
                .filter(fact -> fact.startsWith("node ") || fact.equals(ClusterSettings.STORE))
                .forEach(all::add);
        var differences = new ArrayList<String>();
        for (var fact : all) {
            var present = there.get(fact);
            var other = wanted.get(fact);
            if (!Objects.equals(present, other)) {
                differences.add(fact + " is " + Objects.requireNonNullElse(present, "missing") + " there, and "
                        + Objects.requireNonNullElse(other, "missing") + " here");
            }
        }
        return differences;
    }

    private static SortedMap<String, String> facts(NodeId self, ClusterSettings cluster) {
        var facts = cluster.facts();
        facts.put(SELF, Hocon.text(self.value()));
        return facts;
    }
}

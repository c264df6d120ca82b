package io.genericark.shell.definition;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.KitMismatch;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.line.RandomText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Clusters of three nodes and a witness, as administrators may have made them. Equal seeds give equal clusters. */
public final class RandomClusters {
    private static final NodeId A = new NodeId("node-a");

    /** Every resource can run here, so that hierarchies always have a node in common. */
    private static final NodeId B = new NodeId("node-b");

    private static final NodeId C = new NodeId("node-c");
    private static final NodeId W = new NodeId("node-w");
    private static final List<String> TAGS = List.of("web", "pg", "vip", "disk", "mail", "メール");
    private static final List<String> KITS = List.of("web.sh", "postgresql.py", "ocf:heartbeat:IPaddr2", "systemd:a@b");

    private final long seed;
    private final Random random;
    private final DryRun cluster;

    private RandomClusters(long seed) {
        this.seed = seed;
        random = new Random(seed);
        cluster = new DryRun(empty(), 0);
    }

    /** A cluster in which all nodes have joined, without resources. */
    public static ClusterState empty() {
        var roles = Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER, W, NodeRole.WITNESS);
        var formed = new DryRun(ClusterState.EMPTY, 0)
                .submit(new Command.Form("random", Timing.DEFAULT, new TreeMap<>(roles)));
        roles.keySet().stream().sorted().forEach(node -> formed.submit(new Command.Join(node, 1)));
        return formed.state();
    }

    public static ClusterState of(long seed) {
        return new RandomClusters(seed).make();
    }

    private ClusterState make() {
        var tags =
                TAGS.stream().filter(tag -> random.nextInt(3) > 0).map(Tag::new).toList();
        tags.forEach(tag -> then(new Command.CreateResource(resource(tag))));
        placementRules(tags);
        for (var parent : tags) {
            for (var child : tags.subList(0, tags.indexOf(parent))) {
                if (random.nextInt(4) == 0) {
                    then(new Command.Depend(parent, child));
                }
            }
        }
        colocations(tags);
        for (var name : List.of("web", "lint")) {
            if (random.nextInt(3) == 0) {
                then(push(name));
            }
        }
        tags.stream().filter(tag -> random.nextBoolean()).forEach(tag -> then(new Command.Restore(tag, null)));
        tags.stream()
                .filter(tag -> random.nextInt(5) == 0)
                .forEach(tag -> then(new Command.SetMonitoring(tag, Monitoring.MAINTENANCE)));
        var modes = List.of(NodeMode.ONLINE, NodeMode.ONLINE, NodeMode.STANDBY, NodeMode.MAINTENANCE);
        then(new Command.SetMode(A, modes.get(random.nextInt(modes.size()))));
        return cluster.state();
    }

    /** Adds random placement rules. They have a random source of their own, so that each seed keeps its other properties. */
    private void placementRules(List<Tag> tags) {
        var rules = new Random(seed);
        for (var node : List.of(A, B, C)) {
            if (rules.nextInt(3) == 0) {
                then(new Command.SetSite(node, rules.nextBoolean() ? "tokyo" : "東京 2"));
            }
        }
        for (var tag : tags) {
            if (rules.nextInt(3) == 0) {
                var all = Failover.values();
                then(new Command.SetFailover(
                        tag,
                        FailoverPolicy.DEFAULT
                                .with()
                                .failover(all[rules.nextInt(all.length)])
                                .switchbackDelayMillis(1_000L * rules.nextInt(3))
                                .answerMillis(1_000L * rules.nextInt(3))
                                .unanswered(rules.nextBoolean() ? FailoverAnswer.APPROVE : FailoverAnswer.REJECT)
                                .rebootAfter(rules.nextInt(2))
                                .build()));
            }
        }
    }

    /** Adds random colocations, from a random source of their own. Two that exclude each other are refused, which leaves no constraint. */
    private void colocations(List<Tag> tags) {
        var rules = new Random(~seed);
        for (var tag : tags) {
            if (rules.nextInt(3) == 0) {
                var other = new TreeSet<>(List.of(tags.get(rules.nextInt(tags.size()))));
                then(new Command.SetColocation(
                        tag,
                        switch (rules.nextInt(3)) {
                            case 0 -> Colocation.ANY.withAvoid(other);
                            case 1 -> Colocation.ANY.withNeverWith(other);
                            default -> Colocation.ANY.withOnlyWith(other);
                        }));
            }
        }
    }

    private void then(Command command) {
        cluster.submit(command).carryOut();
    }

    private Command push(String name) {
        var files = new ArrayList<PushedFile>();
        files.add(new PushedFile(name + ".js", PushedFile.Mode.PLAIN, "eA=="));
        if (name.equals("web")) {
            files.add(new PushedFile("lib/words.js", PushedFile.Mode.PLAIN, "eA=="));
        }
        return new Command.PushKit(
                name, B, random.nextBoolean() ? new TreeSet<>() : new TreeSet<>(List.of(A, C)), files);
    }

    private Resource resource(Tag tag) {
        return new Resource(
                tag,
                KITS.get(random.nextInt(KITS.size())),
                random.nextInt(3) > 0 ? tag.value() : "id " + RandomText.of(random),
                parameters(),
                random.nextBoolean() ? new TreeMap<>() : new TreeMap<>(Map.of(C, parameters())),
                priorities(),
                policy(),
                DesiredState.OUT_OF_SERVICE,
                Monitoring.ON);
    }

    private SortedMap<String, String> parameters() {
        var parameters = new TreeMap<String, String>();
        for (var name : List.of("port", "greeting", "password", "a-b_c")) {
            if (random.nextBoolean()) {
                parameters.put(name, random.nextInt(5) == 0 ? "secret:db" : RandomText.of(random));
            }
        }
        return parameters;
    }

    private SortedMap<NodeId, Integer> priorities() {
        var priorities = new TreeMap<NodeId, Integer>();
        priorities.put(B, 1 + random.nextInt(3));
        for (var node : List.of(A, C)) {
            var priority = 1 + random.nextInt(4);
            if (!priorities.containsValue(priority)) {
                priorities.put(node, priority);
            }
        }
        return priorities;
    }

    private Policy policy() {
        return random.nextBoolean()
                ? Policy.DEFAULT
                : Policy.DEFAULT
                        .with()
                        .checkIntervalMillis(1 + random.nextInt(100_000))
                        .failuresToAct(1 + random.nextInt(3))
                        .restoreTimeoutMillis(1000L * (1 + random.nextInt(100)))
                        .checkTimeoutMillis(1 + random.nextInt(20_000))
                        .localRecovery(any(LocalRecovery.values()))
                        .switchback(any(Switchback.values()))
                        .kitMismatch(any(KitMismatch.values()))
                        .releaseMillis(random.nextInt(600_000))
                        .unansweredToAct(random.nextInt(4))
                        .deepCheckMillis(random.nextBoolean() ? 0 : 3_600_000)
                        .checkAfterRemove(any(CheckAfterRemove.values()))
                        .build();
    }

    private <T> T any(T[] of) {
        return of[random.nextInt(of.length)];
    }
}

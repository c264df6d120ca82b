package io.genericark.shell.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.definition.ChangePlan.NewParameters;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.dryrun.Step;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@org.junit.jupiter.api.Tag("long")
class ChangePlanTest {
    private static final int SEEDS = 200;
    private static final Tag SHOP = new Tag("shop");
    private static final Tag WEB = new Tag("web");

    private static final Wording WORDING = new Wording() {
        @Override
        public Map<String, String> replication(ReplicationPolicy policy) {
            return Map.of("replication", policy.toString());
        }

        @Override
        public Map<String, String> policy(Policy policy) {
            return Map.of("policy", policy.toString());
        }

        @Override
        public Map<String, String> failover(FailoverPolicy policy) {
            return Map.of("failover", policy.toString());
        }

        @Override
        public Map<String, String> colocation(Colocation colocation) {
            return Map.of("colocation", colocation.toString());
        }

        @Override
        public String value(String parameter, String value) {
            return value;
        }
    };

    private static ChangePlan plan(ClusterState from, Definition wanted, Surplus surplus) {
        return ChangePlan.of(
                from, new NodeId("node-b"), wanted, surplus, NewParameters.AT_NEXT_RESTORE, WORDING, _ -> {});
    }

    /** The cluster after these changes, each of which must be accepted. */
    private static ClusterState after(ClusterState from, List<Change> changes) {
        var cluster = new DryRun(from, 0).carryOut();
        for (var change : changes) {
            assertThat(cluster.submit(change.command()).refusal())
                    .as("%s", change)
                    .isNull();
            cluster.carryOut();
        }
        return cluster.state();
    }

    @Test
    void anEmptyClusterBecomesWhatAnyOtherOneIs() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var wanted = Definition.of(RandomClusters.of(seed));
            var made = after(
                    RandomClusters.empty(),
                    plan(RandomClusters.empty(), wanted, Surplus.KEEP).changes());
            assertThat(Definition.of(made)).as("seed %d", seed).isEqualTo(wanted);
        }
    }

    @Test
    void anyClusterBecomesWhatAnyOtherOneIsAlsoAfterAnInterruption() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var from = RandomClusters.of(seed);
            var wanted = Definition.of(RandomClusters.of(seed + 1_000_000));
            var changes = plan(from, wanted, Surplus.DELETE).changes();
            var interrupted = after(from, changes.subList(0, new Random(seed).nextInt(changes.size() + 1)));
            var made =
                    after(interrupted, plan(interrupted, wanted, Surplus.DELETE).changes());
            assertThat(Definition.of(made)).as("seed %d", seed).isEqualTo(wanted);
            assertThat(plan(made, wanted, Surplus.DELETE).changes())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    @Test
    void aServiceStartsAfterTheOneThatItMakesWayFor() {
        var wanted = Definition.of(state(
                new Command.SetColocation(SHOP, Colocation.ANY.withNeverWith(new TreeSet<>(List.of(WEB)))),
                new Command.Restore(WEB, null),
                new Command.Restore(SHOP, null)));

        assertThat(plan(RandomClusters.empty(), wanted, Surplus.KEEP).changes())
                .filteredOn(change -> change.kind() == Change.Kind.START)
                .extracting(Change::subject)
                .containsExactly("web", "shop");
    }

    @Test
    void aColocationThatALaterDependencyHasMadeVoidIsNoPartOfTheDefinition() {
        var state = state(
                new Command.SetColocation(SHOP, Colocation.ANY.withOnlyWith(new TreeSet<>(List.of(WEB)))),
                new Command.Depend(SHOP, WEB));
        var wanted = Definition.of(state);

        var made = after(
                RandomClusters.empty(),
                plan(RandomClusters.empty(), wanted, Surplus.KEEP).changes());

        assertThat(Definition.of(made)).isEqualTo(wanted);
        assertThat(plan(state, wanted, Surplus.DELETE).changes()).isEmpty();
    }

    /** A cluster with the resources shop and web, after these commands. */
    private static ClusterState state(Command... commands) {
        var priorities = new TreeMap<>(Map.of(new NodeId("node-a"), 1, new NodeId("node-b"), 2));
        var cluster = new DryRun(RandomClusters.empty(), 0);
        Stream.concat(
                        Stream.of(SHOP, WEB)
                                .map(tag -> new Command.CreateResource(
                                        Resource.of(tag, "web.sh", tag.value(), new TreeMap<>())
                                                .withPriorities(priorities))),
                        Stream.of(commands))
                .forEach(command ->
                        assertThat(cluster.submit(command).carryOut().refusal()).isNull());
        return cluster.state();
    }

    @Test
    void nothingIsDeletedUnasked() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var from = RandomClusters.of(seed);
            var wanted = Definition.of(RandomClusters.of(seed + 1_000_000));
            ChangePlan plan;
            try {
                plan = plan(from, wanted, Surplus.KEEP);
            } catch (ImpossibleChangeException e) {
                // what is kept can be in the way, and the message says so
                assertThat(e).hasMessageContaining(" ");
                continue;
            }
            assertThat(after(from, plan.changes()).resources().keySet())
                    .as("seed %d", seed)
                    .containsAll(from.resources().keySet());
        }
    }

    @Test
    void whatIsDefinedAlikeIsNotTouched() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var state = RandomClusters.of(seed);
            for (var surplus : Surplus.values()) {
                var plan = plan(state, Definition.of(state), surplus);
                assertThat(plan.changes()).as("seed %d", seed).isEmpty();
                assertThat(plan.kept()).as("seed %d", seed).isEmpty();
            }
        }
    }

    /** An unchanged service stays where it is, unless something that it belongs to must move. */
    @Test
    void aServiceThatOnlyGetsOtherParametersGoesOn() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var state = RandomClusters.of(seed);
            var definition = Definition.of(state);
            var resources = new TreeMap<>(definition.resources());
            resources.replaceAll((tag, r) ->
                    r.withParameters(new TreeMap<>(Map.of("port", "1234"))).withPolicy(Policy.DEFAULT));
            var wanted = new Definition(
                    definition.pushed(),
                    resources,
                    definition.dependencies(),
                    definition.goals(),
                    definition.monitoring(),
                    definition.modes(),
                    definition.rules(),
                    definition.replication(),
                    definition.fencing());
            assertThat(plan(state, wanted, Surplus.DELETE).steps())
                    .as("seed %d", seed)
                    .noneMatch(step -> step.kind() == Step.Kind.REMOVE);
        }
    }

    @Test
    void aDeletionInterruptsOnlyWhatIsDeleted() {
        for (var seed = 0; seed < SEEDS; seed++) {
            var state = RandomClusters.of(seed);
            for (var gone : state.resources().keySet()) {
                if (Hierarchies.of(state, gone).members().stream().anyMatch(member -> isNamed(state, member))) {
                    continue; // what runs beside its hierarchy may stop or move back, too
                }
                var steps = plan(state, without(Definition.of(state), gone), Surplus.DELETE)
                        .steps();
                assertThat(steps.stream().filter(step -> step.kind() == Step.Kind.REMOVE))
                        .as("seed %d without %s", seed, gone)
                        .allSatisfy(step -> assertThat(step.text().text()).endsWith(" stops " + gone));
            }
        }
    }

    private static boolean isNamed(ClusterState state, Tag tag) {
        return state.policies().rules().colocations().values().stream()
                .flatMap(colocation -> Stream.of(colocation.avoid(), colocation.neverWith(), colocation.onlyWith()))
                .anyMatch(others -> others.contains(tag));
    }

    private static Definition without(Definition definition, Tag gone) {
        var resources = new TreeMap<>(definition.resources());
        var goals = new TreeMap<>(definition.goals());
        var monitoring = new TreeMap<>(definition.monitoring());
        resources.remove(gone);
        goals.remove(gone);
        monitoring.remove(gone);
        var dependencies = new TreeSet<>(definition.dependencies());
        dependencies.removeIf(
                needs -> needs.parent().equals(gone) || needs.child().equals(gone));
        var failover = new TreeMap<>(definition.rules().failover());
        failover.remove(gone);
        var colocations = new TreeMap<>(definition.rules().colocations());
        colocations.remove(gone);
        return new Definition(
                definition.pushed(),
                resources,
                dependencies,
                goals,
                monitoring,
                definition.modes(),
                definition.rules().withFailover(failover).withColocations(colocations),
                definition.replication(),
                definition.fencing());
    }

    @Test
    void prioritiesAreSwappedAlthoughTheyAreUniqueAtAnyMoment() {
        var a = new NodeId("a");
        var b = new NodeId("b");
        var c = new NodeId("c");
        var now = new TreeMap<>(Map.of(a, 1, b, 2, c, 3));
        var steps = PriorityOrder.steps(now, new TreeMap<>(Map.of(a, 2, b, 3, c, 1)));
        for (var step : steps) {
            assertThat(now.values()).doesNotContain(step.priority());
            now.put(step.node(), step.priority());
        }
        assertThat(now).isEqualTo(Map.of(a, 2, b, 3, c, 1));
        assertThat(steps).hasSize(4);
    }
}

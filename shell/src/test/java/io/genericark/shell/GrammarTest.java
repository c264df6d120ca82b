package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.command.Command;
import io.genericark.shell.session.Exit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** The rules that make a command predictable from the others. A new command is covered without a change here. */
class GrammarTest extends WithWebService {
    /** The commands that ask a question, but stop and move no service. */
    private static final Set<String> ONLY_ASK = Set.of(
            "cluster finish-upgrade",
            "cluster form",
            "cluster store remove",
            "diff",
            "kit push",
            "kit unpush",
            "plugin uninstall",
            "secret delete");

    /** The commands that can stop or move a service without a question of their own. */
    private static final Set<String> ACT_AT_ONCE = Set.of("failover approve", "node maintenance");

    /** The commands about a node or a kit, where a tag only narrows them. */
    private static final Set<String> NOT_ABOUT_A_RESOURCE = Set.of("node released", "kit run", "kit test");

    /** Commands that change this cluster, and a text in the plan of each. */
    private static final Map<String, String> CHANGES = Map.of(
            "node drain node-a", "node-b",
            "node drain node-a --force", "node-b",
            "node maintenance node-a on", "maintenance",
            "node remove node-a", "node-a is being removed",
            "node replace node-a node-d 10.0.0.4", "node-a leaves the cluster",
            "cluster stop", "web",
            "resource set web port=81 failures=3 --now", "web gets the policy failures=3");

    private static Stream<CommandSpec> below(CommandSpec parent) {
        return parent.subcommands().values().stream()
                .flatMap(each -> Stream.concat(Stream.of(each.getCommandSpec()), below(each.getCommandSpec())));
    }

    private static Stream<CommandSpec> commands() {
        return below(Ran.grammar().getCommandSpec());
    }

    private static String name(CommandSpec command) {
        return command.qualifiedName().substring("ark ".length());
    }

    private static boolean has(CommandSpec command, String option) {
        return command.findOption(option) != null;
    }

    private static List<Boolean> tagsAmongArguments(CommandSpec command) {
        return command.positionalParameters().stream()
                .map(argument -> argument.paramLabel().matches("(TAG|PARENT)\\b.*"))
                .toList();
    }

    @Test
    void aCommandAboutAResourceTakesItsTagFirst() {
        assertThat(commands())
                .filteredOn(command ->
                        has(command, "--tag") || tagsAmongArguments(command).contains(true))
                .hasSizeGreaterThan(30)
                .filteredOn(command -> tagsAmongArguments(command).indexOf(true) != 0)
                .map(GrammarTest::name)
                .isSubsetOf(NOT_ABOUT_A_RESOURCE);
    }

    @Test
    void everyCommandThatStopsOrMovesSomethingHasAPlanAndAReason() {
        assertThat(commands().map(GrammarTest::name)).containsAll(ONLY_ASK).containsAll(ACT_AT_ONCE);
        assertThat(commands())
                .filteredOn(command -> has(command, "--yes") || ACT_AT_ONCE.contains(name(command)))
                .filteredOn(command -> !has(command, "--plan") || !has(command, "--reason"))
                .map(GrammarTest::name)
                .isSubsetOf(ONLY_ASK);
    }

    @Test
    void aPlanShowsTheChangeAndAsksForNone() {
        List.of(FakeCluster.A, FakeCluster.B).forEach(node -> cluster.submit(new Command.ConfirmVoters(node, 1, 1)));
        cluster.reasons.clear();
        CHANGES.forEach((command, text) -> {
            var plan = ark(command + " --plan");
            assertThat(plan.code()).as(command + plan.err()).isEqualTo(Exit.HAS_CHANGES.code());
            assertThat(plan.out()).as(command).contains(text);
        });
        assertThat(cluster.reasons).isEmpty();
    }

    @Test
    void noCommandAsksForAChangeWithAPlan() {
        ark("cluster set fencing " + Samples.POWER_SWITCH + " cidr_netmask=1 --no-wait");
        var samples = Map.of("TAG", "web", "PARENT", "web", "CHILD", "vip", "NODE", "node-a", "on|off", "on");
        cluster.reasons.clear();
        commands()
                .filter(command -> has(command, "--plan") && has(command, "--reason"))
                .forEach(command -> {
                    var line = new StringBuilder(name(command) + (has(command, "--yes") ? " --plan --yes" : " --plan"));
                    command.positionalParameters().stream()
                            .flatMap(argument -> Stream.ofNullable(samples.get(argument.paramLabel())))
                            .forEach(word -> line.append(' ').append(word));
                    ark(line.toString());
                    assertThat(cluster.reasons).as(line.toString()).isEmpty();
                });
    }

    @Test
    void theReasonGoesWithEachRequest() {
        ark("cluster set fencing " + Samples.POWER_SWITCH + " cidr_netmask=1 --no-wait");
        for (var command : List.of(
                "node maintenance node-b on",
                "node maintenance node-b off",
                "cluster stop --yes",
                "node drain node-a --yes",
                "node fence node-a --yes")) {
            cluster.reasons.clear();
            var ran = ark(command + " --reason kernel");
            assertThat(cluster.reasons).as(command + ran.err()).containsOnly("kernel");
        }
        assertThat(ark("node drain node-b --force --yes --reason " + "x".repeat(201))
                        .err())
                .contains("at most 200 characters");
    }
}

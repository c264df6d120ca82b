package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.config.ConfigFile;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.keys.KeyFileText;
import io.genericark.node.ConfiguredNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KitFactsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private ClusterState state = ClusterState.EMPTY;

    @Test
    void aKitLearnsWhichParametersAllNodesShare() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        var name = create("name", Map.of("zone", "example.com", "address", "10.0.0.1"), Map.of("address", "10.0.0.2"));

        var facts = KitFacts.service(A, state, name);

        assertThat(facts.sharedParameters()).containsExactly("zone");
    }

    @ParameterizedTest
    @CsvSource({"SWITCHOVER, false", "DRILL, false", "SWITCHBACK, false", "HANDOVER, false", "RETURN, true"})
    void theReturnOfADrillMayLoseTheClientsThatOnlyTheStandbyServes(PlannedMove.Kind kind, boolean isForced) {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        var tag = create("vip", Map.of(), Map.of()).tag();
        var move = new PlannedMove(
                kind,
                PlannedMove.Stage.PREPARING,
                A,
                Message.EMPTY,
                1,
                new TreeMap<>(),
                new TreeMap<>(Map.of(A, 1L)),
                new TreeMap<>(),
                new TreeMap<>(),
                0);
        var placement = Placement.NONE.placed(B, 1, 1, Message.EMPTY, 0).withMove(move);

        var facts = KitFacts.move(state.withPlacements(new TreeMap<>(Map.of(tag, placement))), tag);

        assertThat(facts.isForced()).isEqualTo(isForced);
    }

    @Test
    void aKitLearnsTheAddressesOfThisNodeInEachNetwork(@TempDir Path directory) throws Exception {
        var key = Files.writeString(
                directory.resolve("cluster.key"), KeyFileText.random().secret());
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        var file = Files.writeString(directory.resolve("ark.conf"), """
                ark.cluster { name = test, key-file = cluster.key }
                ark.node { name = a, state-dir = state }
                ark.nodes = [
                  { name = a, address = "10.0.0.1:7400", paths = ["10.0.0.1:7401", "10.1.0.1:7401"] }
                  { name = b, address = "10.0.0.2:7400", paths = ["10.0.0.2:7401", "10.1.0.2:7401"] }
                ]
                """);
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        var tag = create("vip", Map.of(), Map.of()).tag();

        var facts = KitFacts.of(ConfiguredNode.settings(ConfigFile.load(file).config()), state, tag);

        assertThat(facts.ownAddresses()).containsExactly("10.0.0.1", "10.1.0.1");
    }

    private Resource create(String tag, Map<String, String> parameters, Map<String, String> onB) {
        var resource = Resource.of(new Tag(tag), "kit", tag, new TreeMap<>(parameters))
                .withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)))
                .withNodeParameters(new TreeMap<NodeId, SortedMap<String, String>>(Map.of(B, new TreeMap<>(onB))));
        apply(new Command.CreateResource(resource));
        return resource;
    }

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }
}

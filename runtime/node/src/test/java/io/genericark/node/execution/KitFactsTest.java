package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class KitFactsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");

    private ClusterState state = ClusterState.EMPTY;

    @Test
    void aKitLearnsWhichParametersAllNodesShareAndWhichAddressesItsServiceNames() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER))));
        var name = create("name", Map.of("zone", "example.com", "address", "10.0.0.1"), Map.of("address", "10.0.0.2"));
        var ip = create("ip", Map.of("ip", "10.0.1.7/24"), Map.of("ip", "10.0.2.7/24"));
        create("unrelated", Map.of("ip", "10.0.3.7"), Map.of("ip", "10.0.4.7"));
        apply(new Command.Depend(name.tag(), ip.tag()));

        var facts = KitFacts.service(A, state, name);

        assertThat(facts.sharedParameters()).containsExactly("zone");
        assertThat(facts.addresses()).containsExactly("10.0.1.7");
        assertThat(facts.hasChildren()).isTrue();
        assertThat(KitFacts.service(A, state, ip).hasChildren()).isFalse();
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

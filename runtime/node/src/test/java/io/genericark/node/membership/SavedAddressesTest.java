package io.genericark.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeAddress;
import io.genericark.core.state.NodeRole;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SavedAddressesTest {
    private static final NodeId A = new NodeId("node-a");

    private final SavedAddresses addresses = new SavedAddresses(Runnable::run);
    private final ArrayDeque<String> disk = new ArrayDeque<>();
    private ClusterState state = ClusterState.EMPTY;

    private void apply(Command command) {
        state = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0))
                .state();
    }

    private void pass() {
        addresses.pass(
                () -> {
                    if ("full".equals(disk.poll())) {
                        throw new IOException("no space");
                    }
                    disk.add("saved");
                },
                state);
    }

    @Test
    void theStateIsSavedOnceAfterEachChangeOfAddressesAndUntilThatSucceeds() {
        apply(new Command.Form("test", Timing.DEFAULT, new TreeMap<>(Map.of(A, NodeRole.VOTER))));
        pass();
        assertThat(disk).as("the configuration says enough").isEmpty();

        apply(new Command.SetAddress(A, new NodeAddress("b:1", List.of("10.0.0.2:1")), new TreeMap<>()));
        disk.add("full");
        pass();
        assertThat(disk).isEmpty();
        pass();
        assertThat(disk).containsExactly("saved");
        disk.clear();
        pass();
        assertThat(disk).isEmpty();
    }
}

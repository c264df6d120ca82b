package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.CommandOutput;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import io.genericark.demo.cluster.Waiting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs the commands of {@code ark vip} in a scenario, and checks what they print. */
final class VipWalks {
    private VipWalks() {}

    /** Runs a VIP walk. On a busy machine the simulated AWS may answer too late; a walk changes nothing, so it is repeated then. */
    static CommandOutput walk(DemoCluster cluster, NodeId node, String command) {
        return Waiting.untilPresent(
                "AWS answers in time for: " + command,
                () -> Optional.of(cluster.ask(node, command))
                        .filter(said -> !said.text().contains("TRANSIENT")));
    }

    static void require(CommandOutput output, int code, String... parts) {
        if (output.code() != code || !Stream.of(parts).allMatch(output.text()::contains)) {
            throw new ScenarioFailed("expected exit code " + code + " and output with " + List.of(parts)
                    + ", but got exit code " + output.code());
        }
    }
}

package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import java.io.IOException;
import java.util.List;

/** A scenario of the demo: it causes a failure or a planned change in a running cluster, and checks the promised result. */
public interface Scenario {
    /** The scenario's name, as it is given to {@code --scenario}. */
    String name();

    /** The result that the scenario checks, in one sentence. */
    String promise();

    /** How clients reach the service. */
    default ClientPath clientPath() {
        return ClientPath.ROUTE_TABLE;
    }

    /** Further lines for the configuration of each node. */
    default String settings() {
        return "";
    }

    /** The fewest nodes with which the scenario makes sense. Two have a store as their third vote. */
    default int fewestNodes() {
        return 3;
    }

    /** The nodes that the scenario uses, out of those that the user has asked for. */
    default List<NodeId> nodes(List<NodeId> asked) {
        return asked;
    }

    /**
     * Causes the failure or change, and waits until the service runs where it should.
     *
     * @return figures of this scenario in addition to those that every scenario has, as {@code word=value}; may be empty
     * @throws ScenarioFailed when the result is not the promised one
     */
    String run(DemoCluster cluster) throws IOException;
}

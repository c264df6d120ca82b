package io.genericark.demo.scenario;

import io.genericark.core.NodeId;
import io.genericark.demo.cluster.ClientPath;
import io.genericark.demo.cluster.DemoCluster;
import io.genericark.demo.cluster.ScenarioFailed;
import java.io.IOException;
import java.util.List;

/** Something that befalls a cluster in service. */
public interface Scenario {
    /** The scenario's name, as it is given to {@code --scenario}. */
    String name();

    /** What must come of it, in one sentence. */
    String promise();

    /** How clients come to the service. */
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

    /** Which of the nodes that were asked for it runs on. */
    default List<NodeId> nodes(List<NodeId> asked) {
        return asked;
    }

    /**
     * Does it, and waits until the service is back or is where it should be.
     *
     * @return figures of this scenario besides those that every scenario has, as {@code word=value}; may be empty
     * @throws ScenarioFailed when something did not come as promised
     */
    String run(DemoCluster cluster) throws IOException;
}

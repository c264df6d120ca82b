package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What users of release 0.1.0 have goes on working: state directories, configuration, scripts and a vendor's jar.
 * Their cluster has the default timing, which the load of other tests would exceed.
 */
@org.junit.jupiter.api.Tag("alone")
class ReleasedIT {
    @TempDir
    Path root;

    @Test
    void theStateOpensWholeAndItsServicesComeBack() throws Exception {
        try (var cluster = cluster()) {
            cluster.unpackState();

            cluster.start();

            cluster.awaitInService("app", "memo", "kept");
            for (var node : cluster.nodes()) {
                eventually().untilAsserted(() -> assertIsWhole(node.snapshot().state()));
            }
        }
    }

    private ReleasedCluster cluster() throws Exception {
        return new ReleasedCluster("0.1.0", "released", List.of(TestCluster.A, TestCluster.B, TestCluster.C), root);
    }

    /** What the administrators of that cluster had asked for. */
    private static void assertIsWhole(ClusterState state) {
        var resources = new TreeMap<String, Resource>();
        state.resources().forEach((tag, resource) -> resources.put(tag.value(), resource));
        assertThat(resources).containsOnlyKeys("app", "kept", "memo", "sign");
        assertThat(resources.values()).extracting(Resource::goal).containsOnly(DesiredState.IN_SERVICE);
        assertThat(state.dependencies()).containsExactly(new Dependency(new Tag("app"), new Tag("memo")));

        var app = Objects.requireNonNull(resources.get("app"));
        assertThat(app.kit()).isEqualTo("hello");
        assertThat(app.parameters()).containsExactly(Map.entry("port", "8080"));
        assertThat(app.priorities())
                .containsExactly(Map.entry(TestCluster.A, 1), Map.entry(TestCluster.B, 2), Map.entry(TestCluster.C, 3));
        assertThat(state.placementOf(app.tag()).epoch()).isGreaterThanOrEqualTo(4);

        var sign = Objects.requireNonNull(resources.get("sign"));
        assertThat(sign.monitoring()).isEqualTo(Monitoring.MAINTENANCE);
        assertThat(sign.policy().failuresToAct()).isEqualTo(2);
        assertThat(state.kits().pushed()).containsOnlyKeys("note");
    }
}

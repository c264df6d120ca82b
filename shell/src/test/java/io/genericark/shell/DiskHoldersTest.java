package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The file system data runs on node-b, where a shell and two systemd services use it. One of those is a resource. */
class DiskHoldersTest extends WithWebService {
    @BeforeEach
    void startOnAnotherNode() {
        create("data", "filesystem", Map.of("device", "/dev/data", "directory", "/srv/data"));
        create("db", "systemd:db", Map.of());
        ark("resource start data --on node-b");
        cluster.preflight = List.of(
                new Finding(Severity.OK, "/srv/data", "a stop ends process 11 (bash)", ""),
                new Finding(Severity.OK, "backup.service", "a stop ends process 12 (tar)", ""),
                new Finding(Severity.OK, "db.service", "a stop ends process 13 (db)", ""),
                new Finding(Severity.WARNING, "/etc/fstab mounts /var/www", "it is lost at each stop", ""));
    }

    private void create(String tag, String kit, Map<String, String> parameters) {
        cluster.submit(new Command.CreateResource(Resource.of(new Tag(tag), kit, tag, new TreeMap<>(parameters))
                .withPriorities(new TreeMap<>(Map.of(FakeCluster.A, 1, FakeCluster.B, 2)))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"switchover data --to node-a --plan", "switchover data --to node-a", "node drain node-b"})
    void aPlanListsTheHoldersThatAreNoResources(String command) {
        assertThat(ark(command).err().lines().filter(line -> line.startsWith("warning: data on")))
                .containsExactly(
                        "warning: data on node-b: /srv/data: a stop ends process 11 (bash)",
                        "warning: data on node-b: backup.service: a stop ends process 12 (tar)");
    }

    @Test
    void theMoveOfAnotherServiceListsNone() {
        assertThat(ark("switchover web --to node-b --plan").err()).doesNotContain("a stop ends");
    }
}

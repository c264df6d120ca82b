package io.genericark.nlbhealth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.ReplicaWatcher.Replica;
import io.genericark.aws.calls.AwsClients;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The probes that ask for the role of a node in a replicated database. */
@Tag("ci")
class RolesTest {
    private static final Replica FOLLOWING = new Replica(true, OptionalLong.of(2048));

    private final NlbHealthKit kit = new NlbHealthKit(new AwsClients(), Map.of(), InstantSource.system(), _ -> {});
    private final int port = FreePort.next();

    private ContractContext resource(String protocol, String roles) throws KitException {
        return ContractContext.open(
                kit, "probe", Map.of("port", String.valueOf(port), "protocol", protocol, "roles", roles));
    }

    private ContractContext resource() throws KitException {
        return resource("http", "true");
    }

    private List<Integer> statuses(String method, String... paths) throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (String path : paths) {
            statuses.add(Integer.valueOf(Client.http(port, method, path).split(" ", 3)[1]));
        }
        return statuses;
    }

    @AfterEach
    void close() throws KitException {
        kit.remove(resource());
    }

    @Test
    void aStandbyIsAReplicaWhileItFollowsAndThePrimaryAfterARestore() throws Exception {
        String[] paths = {"/", "/primary", "/replica", "/read-only"};
        kit.watchReplica(resource(), FOLLOWING);
        assertThat(statuses("GET", paths)).containsExactly(503, 503, 200, 200);
        assertThat(kit.preflight(resource())).extracting(Finding::severity).containsExactly(Severity.OK);
        assertThat(kit.quickCheck(resource())).isInstanceOf(Health.Failed.class);

        kit.watchReplica(resource(), Replica.STOPPED);
        assertThat(statuses("HEAD", paths)).containsOnly(503);

        kit.restore(resource());
        kit.watchReplica(resource(), FOLLOWING);
        assertThat(statuses("OPTIONS", paths)).containsExactly(200, 200, 503, 200);
        assertThat(kit.quickCheck(resource())).isEqualTo(Health.healthy());
    }

    @Test
    void aProbeMayLimitTheLag() throws Exception {
        kit.watchReplica(resource(), FOLLOWING);
        assertThat(statuses("GET", "/replica?lag=2047", "/replica?lag=2kB", "/read-only?lag=1kB", "/replica?lag=soon"))
                .containsExactly(503, 200, 503, 400);

        kit.watchReplica(resource(), new Replica(true, OptionalLong.empty()));
        assertThat(statuses("GET", "/replica", "/replica?lag=999999999GB")).containsExactly(200, 503);
    }

    @Test
    void withoutRolesOrWithTcpAStandbyKeepsItsPortClosed() throws Exception {
        kit.watchReplica(resource(), FOLLOWING);
        kit.watchReplica(resource("http", "false"), FOLLOWING);
        assertThatThrownBy(() -> kit.watchReplica(resource("tcp", "true"), FOLLOWING))
                .hasMessageContaining("roles needs protocol=http");
        assertThat(Client.isOpen(port)).isFalse();
    }

    @Test
    void thePortOfAStandbyClosesWhenTheCallsStop() throws Exception {
        new StandbyPorts(Duration.ofMillis(1), _ -> {})
                .renew(resource(), NlbHealthSettings.of(resource().parameters()).reply(), FOLLOWING);

        await().atMost(Duration.ofMinutes(1)).until(() -> !Client.isOpen(port));
    }
}

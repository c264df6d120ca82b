package io.genericark.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.config.ArkConfig.Member;
import io.genericark.config.NodesReader.Entry;
import io.genericark.core.NodeId;
import io.genericark.core.state.NodeRole;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoopbackNamesTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.1.1 node-a.example node-a",
                "127.0.0.1\tlocalhost NODE-A # this machine",
                "::1 node-a\n10.0.0.1 node-a",
            })
    void aNodeThatThisMachineResolvesToItselfIsRefusedWithTheLineToChange(String hosts) throws IOException {
        assertThat(problems(hosts, "node-a", "10.0.0.1")).singleElement().satisfies(problem -> {
            assertThat(problem.isError()).isTrue();
            assertThat(problem.diagnostic().what())
                    .contains("node-a is a loopback address on this machine: line 2 of " + directory.resolve("hosts"));
            assertThat(problem.diagnostic().next()).contains("off line 2 and add the line '10.0.0.1 node-a'");
        });
    }

    @Test
    void otherNamesAddressesAndClustersOnOneMachineAreFine() throws IOException {
        assertThat(problems("10.0.0.1 node-a\n127.0.1.1 node-a", "node-a", "10.0.0.1"))
                .isEmpty();
        assertThat(problems("# 127.0.1.1 node-a", "node-a", "10.0.0.1")).isEmpty();
        assertThat(problems("127.0.1.1 node-a", "10.0.0.1", "10.0.0.1")).isEmpty();
        assertThat(problems("127.0.1.1 node-a", "node-a", "127.0.0.1")).isEmpty();
        assertThat(problems("127.0.1.1 node-ab node", "node-a", "10.0.0.1")).isEmpty();
    }

    private List<ConfigProblem> problems(String hosts, String host, String path) throws IOException {
        Path file = Files.writeString(directory.resolve("hosts"), "# written by hand\n" + hosts + "\n");
        Member member = new Member(
                new NodeId("node-a"),
                NodeRole.VOTER,
                new HostPort(host, 7400),
                List.of(new InetSocketAddress(path, 7401)));
        Findings findings = new Findings();
        LoopbackNames.of(file).check(List.of(new Entry("ark.conf:5", member)), findings);
        return findings.all();
    }
}

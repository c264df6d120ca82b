package io.genericark.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a program can do on the consensus port, tested with Ratis' own client. */
@Tag("ci")
class ConsensusPortTest {
    @TempDir
    Path root;

    @Test
    void onlyWhoeverHasAClusterKeyIsAnswered() throws Exception {
        try (Trio trio = Trio.started(root, 1_000)) {
            PeerId leader = trio.leader();
            trio.submit(leader, "own");
            assertEverythingIsRefused(trio, leader, new Parameters());
            assertEverythingIsRefused(
                    trio, leader, withoutCertificate(trio.settings(leader).keys()));
            ClusterKeys others = ClusterKeys.of(ClusterKey.of("the key of another cluster, also long enough"));
            assertEverythingIsRefused(trio, leader, RatisTls.parameters(others));
            assertThat(trio.journal(leader).commands()).containsExactly("own");

            try (RaftClient insider = client(
                    trio, leader, RatisTls.parameters(trio.settings(leader).keys()))) {
                assertThat(insider.io().send(Message.valueOf("insider")).isSuccess())
                        .isTrue();
            }
            assertThat(trio.journal(leader).commands()).containsExactly("own", "insider");
        }
    }

    @Test
    void aKeyIsReplacedWithoutAMissedRequestAndTheOldOneIsWorthNothingAfterwards() throws Exception {
        ClusterKey next = ClusterKey.of("the key that replaces the one of this test");
        try (Trio trio = Trio.started(root, 1_000)) {
            PeerId leader = trio.leader();
            AtomicBoolean enough = new AtomicBoolean();
            var answered = CompletableFuture.supplyAsync(() -> submitUntil(trio, enough));
            try (RaftClient holdsTheOldKey = client(trio, leader, RatisTls.parameters(ClusterKeys.of(Trio.KEY)))) {
                assertThat(holdsTheOldKey.io().send(Message.valueOf("old key")).isSuccess())
                        .isTrue();
                for (List<ClusterKey> step : List.of(List.of(Trio.KEY, next), List.of(next, Trio.KEY), List.of(next))) {
                    for (PeerId peer : trio.ids()) {
                        trio.keys(peer).replace(step);
                        trio.peer(peer).keysChanged();
                        trio.submit(peer, "after a change on " + peer);
                    }
                }
                assertRefused(() -> holdsTheOldKey.io().send(Message.valueOf("removed key")));
            }
            assertEverythingIsRefused(trio, trio.leader(), RatisTls.parameters(ClusterKeys.of(Trio.KEY)));
            enough.set(true);
            assertThat(answered.get(120, TimeUnit.SECONDS)).isPositive();
            trio.awaitSame();
            assertThat(trio.journal(leader).commands()).contains("old key").doesNotContain("removed key", "stranger");
        }
    }

    @Test
    void aMessageThatNoNodeWouldSendIsRefusedBeforeItFillsTheMemory() throws Exception {
        try (Trio trio = Trio.started(root, 1_000)) {
            PeerId leader = trio.leader();
            try (RaftClient insider = client(trio, leader, RatisTls.parameters(ClusterKeys.of(Trio.KEY)))) {
                Message large = MachineAdapter.message(new byte[5 * 1024 * 1024]);
                assertThatThrownBy(() -> insider.io().send(large))
                        .hasStackTraceContaining("exceeds maximum size 4194304");
            }
            trio.submit(leader, "afterwards");
            assertThat(trio.journal(leader).commands()).containsExactly("afterwards");
        }
    }

    /** Each one by another peer; stops at the first that gets no answer. */
    private static int submitUntil(Trio trio, AtomicBoolean enough) {
        int count = 0;
        while (!enough.get()) {
            trio.peer(trio.ids().get(count++ % 3))
                    .submit(Journal.bytes("request " + count), Duration.ofSeconds(10))
                    .join();
        }
        return count;
    }

    /** One call of each of the services for clients and for administration. */
    private static void assertEverythingIsRefused(Trio trio, PeerId peer, Parameters parameters) throws IOException {
        try (RaftClient client = client(trio, peer, parameters)) {
            var id = RatisTuning.raftId(peer);
            var group = RatisTuning.group(trio.settings(peer)).getGroupId();
            assertRefused(() -> client.io().send(Message.valueOf("stranger")));
            assertRefused(() -> client.io().sendReadOnly(Message.EMPTY, id));
            assertRefused(() -> client.getGroupManagementApi(id).list());
            assertRefused(() -> client.getGroupManagementApi(id).info(group));
            assertRefused(() -> client.getGroupManagementApi(id).remove(group, true, false));
        }
    }

    /** Ratis wraps what gRPC throws for some calls, and not for others. */
    private static void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfAny(IOException.class, StatusRuntimeException.class);
    }

    private static RaftClient client(Trio trio, PeerId leader, Parameters parameters) {
        return RaftClient.newBuilder()
                .setRaftGroup(RatisTuning.group(trio.settings(leader)))
                .setLeaderId(RatisTuning.raftId(leader))
                .setProperties(new RaftProperties())
                .setParameters(parameters)
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }

    /** Trusts the servers of this cluster, and presents no certificate. */
    private static Parameters withoutCertificate(ClusterKeys keys) {
        Parameters parameters = new Parameters();
        GrpcTlsConfig mutual = GrpcConfigKeys.TLS.conf(RatisTls.parameters(keys));
        GrpcConfigKeys.TLS.setConf(
                parameters,
                GrpcTlsConfig.newBuilder()
                        .setTrustManager(mutual.getTrustManager().getTrustManager())
                        .setSslProvider(SslProvider.JDK)
                        .build());
        return parameters;
    }
}

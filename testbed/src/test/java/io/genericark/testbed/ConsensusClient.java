package io.genericark.testbed;

import io.genericark.codec.Codec;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.resource.Resource;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.keys.PeerTls;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.apache.ratis.util.TimeDuration;

/** Ratis' own client at the consensus port of one node: it asks once, and says what a real command says. */
final class ConsensusClient implements AutoCloseable {
    static final Tag TAG = new Tag("made-at-the-port");

    private final RaftPeerId node;
    private final RaftClient client;

    private ConsensusClient(RaftPeer node, RaftGroupId group, Parameters parameters) {
        this.node = node.getId();
        client = RaftClient.newBuilder()
                .setRaftGroup(RaftGroup.valueOf(group, node))
                .setLeaderId(node.getId())
                .setProperties(patient())
                .setParameters(parameters)
                .setRetryPolicy(RetryPolicies.noRetry())
                .build();
    }

    /** Client properties with a long timeout: the default of 3 s is too short for a busy machine. */
    private static RaftProperties patient() {
        var properties = new RaftProperties();
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, TimeDuration.valueOf(1, TimeUnit.MINUTES));
        return properties;
    }

    static ConsensusClient of(NodeId node, String address, RaftGroupId group, Parameters parameters) {
        var peer = RaftPeer.newBuilder().setId(node.value()).setAddress(address).build();
        return new ConsensusClient(peer, group, parameters);
    }

    /** Speaks no TLS. */
    static Parameters plain() {
        return new Parameters();
    }

    /** Shows no certificate, and trusts every node with one of these keys: so it is the node that refuses. */
    static Parameters nameless(ClusterKeys nodes) {
        return parameters(GrpcTlsConfig.newBuilder(), nodes);
    }

    /** Shows a certificate that this key vouches for, and trusts every node with one of those. */
    static Parameters holding(ClusterKey key, ClusterKeys nodes) {
        return parameters(
                GrpcTlsConfig.newBuilder()
                        .setKeyManager(PeerTls.of(ClusterKeys.of(key)).keyManager())
                        .setMutualTls(true),
                nodes);
    }

    private static Parameters parameters(GrpcTlsConfig.Builder tls, ClusterKeys nodes) {
        var parameters = new Parameters();
        GrpcConfigKeys.TLS.setConf(
                parameters,
                tls.setTrustManager(PeerTls.of(nodes).trustManager())
                        .setSslProvider(SslProvider.JDK)
                        .build());
        return parameters;
    }

    /** The logs that the node takes part in. */
    List<RaftGroupId> groups() throws IOException {
        return client.getGroupManagementApi(node).list().getGroupIds();
    }

    /** How far the node has applied the log. */
    RaftClientReply read() throws IOException {
        return client.io().sendReadOnly(Message.EMPTY, node);
    }

    /** A command as a node would submit it: a new resource, {@link #TAG}. */
    RaftClientReply create() throws IOException {
        var resource = Resource.of(TAG, SampleService.KIT, "id", new TreeMap<>());
        var command = Codec.encode(new Submission(new Command.CreateResource(resource), "a stranger", 0));
        return client.io().send(Message.valueOf(ByteString.copyFrom(command)));
    }

    /** The command by which a node would leave the log. */
    RaftClientReply remove(RaftGroupId group) throws IOException {
        return client.getGroupManagementApi(node).remove(group, true, false);
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

package io.genericark.node.secrets;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import io.genericark.keys.ClusterKey;
import io.genericark.kitclient.secrets.SecretFiles;
import io.genericark.node.common.NodeContext;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** Connects the secrets to the node's state and peers. */
public record SecretsWiring(NodeContext node, LongSupplier incarnation, Function<AdminRequest.ToNode, AdminReply> peers)
        implements NodeSecrets.Port {
    private static final Duration RETRY = Duration.ofSeconds(5);

    public NodeSecrets open() {
        var secrets = new NodeSecrets(this, new SecretFiles(node.settings().secretsDir()), node.directory());
        var task = node.every(RETRY, "secrets", secrets::follow);
        var seen = new AtomicReference<>(node.state().secrets());
        node.replicatedState().onState(state -> {
            if (!seen.getAndSet(state.secrets()).equals(state.secrets())) {
                task.runSoon();
            }
        });
        node.problems().ask(secrets::problems);
        return secrets;
    }

    @Override
    public NodeId self() {
        return node.self();
    }

    @Override
    public ClusterState state() {
        return node.state();
    }

    @Override
    public boolean isCurrent() {
        return node.state().isCurrent(node.self(), incarnation.getAsLong());
    }

    @Override
    public ClusterKey key() {
        return node.settings().keys().signing();
    }

    @Override
    public AdminReply ask(AdminRequest.ToNode request) {
        return peers.apply(request);
    }
}

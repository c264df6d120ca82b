package io.genericark.node.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/** Takes a request to the node that it names, and answers those that other nodes pass on. Blocks for a short time. */
final class PeerRequests {
    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Peers peers;
    private final Function<AdminRequest.ToNode, AdminReply> own;

    /** Asks another node, which answers by {@link #answer}. */
    public interface Peers {
        byte[] ask(NodeId node, byte[] question) throws IOException;
    }

    /** @param own answers for this node, without waiting for kits or for the cluster */
    PeerRequests(
            NodeId self, Supplier<ClusterState> state, Peers peers, Function<AdminRequest.ToNode, AdminReply> own) {
        this.self = self;
        this.state = state;
        this.peers = peers;
        this.own = own;
    }

    AdminReply ask(AdminRequest.ToNode request) {
        return request.node().equals(self) ? own.apply(request) : askOther(state.get(), peers, request);
    }

    static AdminReply askOther(ClusterState state, Peers peers, AdminRequest.ToNode request) {
        var node = request.node();
        if (!state.nodes().containsKey(node)) {
            return new AdminReply.Failed(
                    Failure.NOT_FOUND, Message.of("there is no node {}. Next: ark node list", node));
        }
        try {
            return AdminJson.reply(
                    new String(peers.ask(node, AdminJson.line(request).getBytes(UTF_8)), UTF_8));
        } catch (IOException e) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE, Message.of("{} does not answer: {}", node, Message.of(e)));
        } catch (IllegalArgumentException | JacksonException unreadable) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE, Message.of("{} does not answer: {}", node, Message.of(unreadable)));
        }
    }

    /** The answer to another node's question. */
    byte[] answer(byte[] question) {
        return AdminJson.line(answer(new String(question, UTF_8)), state.get().formatLevel())
                .getBytes(UTF_8);
    }

    private AdminReply answer(String question) {
        AdminRequest asked;
        try {
            asked = AdminJson.request(question);
        } catch (IllegalArgumentException | JacksonException newer) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE,
                    Message.of(
                            "{} runs an earlier version of ark, which does not know this request. Next: upgrade it",
                            self));
        }
        return asked instanceof AdminRequest.ToNode request && request.node().equals(self)
                ? own.apply(request)
                : new AdminReply.Failed(
                        Failure.BAD_REQUEST, Message.of("other nodes may ask {} only about itself", self));
    }
}

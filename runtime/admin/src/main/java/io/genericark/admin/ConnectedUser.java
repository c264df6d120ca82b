package io.genericark.admin;

import io.genericark.admin.AdminReply.Failure;
import io.genericark.audit.Requester;
import io.genericark.core.Message;
import io.genericark.process.LocalSockets;
import io.genericark.process.SocketPeer;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The user of one connection. Every request to the node passes through here, and is checked against the socket's permission. Thread-safe. */
final class ConnectedUser {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectedUser.class);

    /**
     * What all clients of a node share.
     *
     * @param owners root and the user who runs the node. They could rewrite the audit's files, so they may speak for other users
     * @param whoMayChange who has full access, for the message to those who do not
     */
    record Node(AdminService service, LoginTokens tokens, Set<String> owners, Message whoMayChange) {}

    private final LocalSockets.Connection client;
    private final Permission permission;
    private final Node node;
    private final String account;
    private @Nullable String requester;

    ConnectedUser(LocalSockets.Connection client, Permission permission, Node node) throws IOException {
        this.client = client;
        this.permission = permission;
        this.node = node;
        account = client.user();
    }

    /** Answers a request that has a single reply, or refuses it. */
    AdminReply ask(AdminRequest request) {
        if (request instanceof AdminRequest.Login login) {
            return answer(login);
        }
        if (Permission.READ.covers(request)) {
            var reply = node.service().answer(request, account); // it is not recorded, so the person is not looked up
            return permission == Permission.CHANGE ? reply : WithheldPasswords.of(reply);
        }
        if (permission.covers(request) || isForKitInUse(request)) {
            return node.service().answer(request, requester());
        }
        node.service().denied(request, requester(), permission);
        return new AdminReply.Failed(
                Failure.NOT_PERMITTED,
                Message.of(
                        permission == Permission.READ
                                ? "{} has read-only access: no changes and no kit runs. Nothing was done. Full access: {}"
                                : "{} is an operator, and may start, stop, move and check services, but not define or force anything."
                                        + " Nothing was done. Full access: {}",
                        requester(),
                        node.whoMayChange()));
    }

    /** Whether an operator asks for the description of a kit that a resource uses, as commands that check a resource do first. */
    private boolean isForKitInUse(AdminRequest request) {
        return permission == Permission.OPERATE
                && request instanceof AdminRequest.OneKit(String name)
                && ask(new AdminRequest.GetSnapshot()) instanceof AdminReply.Snapshot seen
                && seen.state().resources().values().stream()
                        .anyMatch(resource -> resource.kit().equals(name));
    }

    private AdminReply answer(AdminRequest.Login login) {
        if (!(login instanceof AdminRequest.IssueToken) && !node.owners().contains(account)) {
            return new AdminReply.Failed(
                    Failure.NOT_PERMITTED,
                    Message.of(
                            "{} may not act for other users. Next: run the web UI as {}",
                            account,
                            String.join(" or ", node.owners())));
        }
        return switch (login) {
            case AdminRequest.IssueToken _ ->
                new AdminReply.Token(node.tokens().issue(account, new AdminReply.User(requester(), permission)));
            case AdminRequest.RedeemToken(String token) ->
                node.tokens()
                        .redeem(token)
                        .<AdminReply>map(user -> user)
                        .orElse(new AdminReply.Failed(
                                Failure.NOT_FOUND, Message.of("the token is wrong, used or too old")));
            case AdminRequest.ActFor(String user) -> actFor(user);
        };
    }

    private synchronized AdminReply actFor(String user) {
        requester = Requester.viaUi(user);
        return new AdminReply.User(user, permission);
    }

    private synchronized String requester() {
        if (requester == null) {
            var peer = peer();
            requester = Requester.of(
                    account,
                    client.elevatedUser().or(() -> peer.flatMap(SocketPeer::otherLogin)),
                    peer.flatMap(each -> each.variable("SUDO_USER")));
        }
        return requester;
    }

    private Optional<SocketPeer> peer() {
        try {
            return client.peer();
        } catch (IOException gone) {
            LOG.debug("the process of an admin client is unknown: {}", gone.toString());
            return Optional.empty();
        }
    }
}

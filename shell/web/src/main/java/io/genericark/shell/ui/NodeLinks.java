package io.genericark.shell.ui;

import io.genericark.admin.AdminReply;
import io.genericark.admin.Permission;
import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import java.time.Duration;
import java.util.Optional;

/**
 * The links of the service. Users get theirs from the node, which knows them by their socket. Their requests then go to the socket of their
 * role, so the node enforces it.
 */
final class NodeLinks implements Links {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(3);
    private static final int LONGEST_TOKEN = 128;

    private final NodeAccess node;
    private final Permission limit;

    NodeLinks(NodeAccess node, Permission limit) {
        this.node = node;
        this.limit = limit;
    }

    /** Asks the node for a token's user. It asks one at a time: anyone can try to log in, and must not use up the node's connections. */
    @Override
    public synchronized Optional<PageUser> redeem(String token) {
        if (token.length() > LONGEST_TOKEN) {
            return Optional.empty();
        }
        try {
            return Optional.of(user(node.within(ANSWER_WITHIN).redeem(token)));
        } catch (CommandFailure e) {
            if (e.exit() == Exit.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private PageUser user(AdminReply.User user) {
        var access = node.actingFor(user);
        return new PageUser(user.name(), user.permission(), limit, () -> access);
    }

    @Override
    public Message advice() {
        return Message.of("Each link works once, within an hour. Next, on the node: ark ui --link");
    }

    /** Limits a session, so that a user who was removed from a group keeps its rights no longer than this. */
    @Override
    public Duration longestSession() {
        return Duration.ofHours(12);
    }
}

package io.genericark.core.machine;

import io.genericark.core.MessageId;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.state.SecretChange;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeSet;

/** Records which version of each secret all nodes must have. The values never enter the log. */
final class SecretCommands {
    private static final int MOST_SECRETS = 1_000;

    /** A node that has been away for more deletions than these keeps the files of the oldest ones. */
    private static final int DELETIONS_KEPT = 200;

    private SecretCommands() {}

    static void set(ClusterTransaction tx, Command.SetSecret c) {
        var before = tx.secrets.get(c.name());
        if (before != null && before.version().equals(c.version())) {
            throw RejectedException.stale("the secret {} has this value already", c.name());
        }
        tx.secrets = tx.secrets.with(c.name(), new SecretChange(tx.index, c.version(), new TreeSet<>()));
        if (tx.secrets.values().stream().filter(each -> !each.isDeletion()).count() > MOST_SECRETS) {
            throw RejectedException.because(
                    "a cluster has at most {} secrets; nothing was done. Next: ark secret delete NAME", MOST_SECRETS);
        }
        tx.info(tx.cluster, MessageId.SECRET_SET, c.name());
    }

    static void delete(ClusterTransaction tx, Command.DeleteSecret c) {
        tx.secrets = tx.secrets.with(
                c.name(), new SecretChange(tx.index, "deleted at " + tx.index, new TreeSet<>(tx.nodes.keySet())));
        tx.secrets.entrySet().stream()
                .filter(each -> each.getValue().isDeletion())
                .sorted(Map.Entry.<String, SecretChange>comparingByValue(Comparator.comparingLong(SecretChange::index))
                        .reversed())
                .skip(DELETIONS_KEPT)
                .toList()
                .forEach(oldest -> tx.secrets = tx.secrets.without(oldest.getKey()));
        tx.info(tx.cluster, MessageId.SECRET_DELETED, c.name());
    }
}

package io.genericark.core.machine;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.kit.PushRules;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.Feature;
import java.util.TreeMap;

/**
 * Adds a kit's files to the replicated state for {@code ark kit push}, and withdraws them. Each node writes a push to its disk once; later
 * changes on a node are that node's own.
 */
final class PushCommands {
    private PushCommands() {}

    static void push(ClusterTransaction tx, Command.PushKit c) {
        var mostBytes = tx.has(Feature.KITS_OF_188_KIB)
                ? PushRules.LARGEST_KIT
                : tx.has(Feature.LARGER_KITS) ? PushRules.PREVIOUS_LARGEST_KIT : PushRules.EARLIER_LARGEST_KIT;
        var problem = PushRules.problem(c.name(), c.files(), mostBytes);
        if (problem != null) {
            throw RejectedException.because(problem);
        }
        Preconditions.knownNode(tx, c.from());
        c.to().forEach(node -> Preconditions.knownNode(tx, node));
        var number = tx.kits.pushes() + 1;
        var kit = new PushedKit(c.name(), number, c.from(), c.to(), c.files(), tx.atMillis);
        var next = new TreeMap<>(tx.kits.pushed());
        next.put(c.name(), kit);
        var sum = next.values().stream().mapToLong(PushedKit::bytes).sum();
        if (sum > PushRules.LARGEST_SUM) {
            throw RejectedException.because(
                    "all pushed kits would have {} bytes together; at most {} are kept. Make room: ark kit unpush NAME,"
                            + " one of {}",
                    sum,
                    PushRules.LARGEST_SUM,
                    String.join(" ", tx.kits.pushed().keySet()));
        }
        tx.kits = tx.kits.withPushed(next, number);
        tx.info(
                c.name(),
                MessageId.KIT_PUSHED,
                c.name(),
                c.from(),
                c.to().isEmpty() ? Message.of("all nodes") : c.to(),
                number,
                c.files().size() == 1
                        ? Message.of("1 file")
                        : Message.of("{} files", c.files().size()),
                kit.bytes());
    }

    static void unpush(ClusterTransaction tx, Command.UnpushKit c) {
        var next = new TreeMap<>(tx.kits.pushed());
        if (next.remove(c.name()) == null) {
            throw RejectedException.notFound(
                    "no kit {} is pushed; pushed are {}",
                    c.name(),
                    next.isEmpty() ? Message.of("none") : String.join(" ", next.keySet()));
        }
        tx.kits = tx.kits.withPushed(next, tx.kits.pushes());
        tx.info(c.name(), MessageId.KIT_WITHDRAWN, c.name());
    }
}

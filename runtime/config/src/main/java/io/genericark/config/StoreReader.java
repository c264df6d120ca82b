package io.genericark.config;

import io.genericark.config.NodesReader.Entry;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Timing;
import io.genericark.core.state.NodeRole;
import io.genericark.store.objects.StoreAddress;
import io.genericark.store.objects.StoreAddressException;
import java.util.List;
import java.util.Optional;

/** Reads {@code ark.store}, the third vote of two nodes. */
final class StoreReader {
    private static final String AT = "ark.store";
    private static final int NODES = 2;

    private StoreReader() {}

    /** How many votes the store adds to those of the nodes: 1 if one is configured, otherwise 0. */
    static int votes(Values values) {
        return values.optionalText(AT).isPresent() ? 1 : 0;
    }

    static Optional<StoreAddress> read(Values values, List<Entry> nodes, TimingConfig timing) {
        Optional<String> text = values.optionalText(AT);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        checkNodes(values, nodes);
        checkTiming(values, timing);
        try {
            return Optional.of(StoreAddress.parse(text.get(), values.besideFile("")));
        } catch (StoreAddressException e) {
            Diagnostic problem = e.problem();
            values.error(AT, Message.of("{}: {}", AT, problem.title()), problem.reason(), problem.advice());
            return Optional.empty();
        }
    }

    /** Checks that a store has exactly two voting nodes. An empty list of nodes is reported elsewhere. */
    private static void checkNodes(Values values, List<Entry> nodes) {
        long voters = nodes.stream()
                .filter(node -> node.member().role() == NodeRole.VOTER)
                .count();
        if (!nodes.isEmpty() && (nodes.size() != NODES || voters != NODES)) {
            values.error(
                    AT,
                    Message.of(
                            "ark.store is set, but ark.nodes lists {} voters and {} witnesses",
                            voters,
                            nodes.size() - voters),
                    Message.of("a store is the third vote of exactly two voters"),
                    Message.of("remove ark.store, or list two nodes with the role voter"));
        }
    }

    private static void checkTiming(Values values, TimingConfig timing) {
        if (timing.protocol().leaseMillis() < Timing.STORE.leaseMillis()) {
            values.warning(
                    "ark.timing",
                    Message.of(
                            "a lease of {} ms is short for a cluster with a store",
                            timing.protocol().leaseMillis()),
                    Message.of(
                            "when the other node fails, the owner of a service must get the vote of the store within its lease;"
                                    + " a slow answer would interrupt the service"),
                    Message.of("set ark.timing.profile = store"));
        }
    }
}

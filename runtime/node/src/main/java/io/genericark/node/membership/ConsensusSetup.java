package io.genericark.node.membership;

import io.genericark.consensus.ConsensusSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.durable.LogOwnership;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeSettings;
import io.genericark.store.voter.PeerId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;

/** The settings of the consensus log, derived from those of the node. Pure. */
final class ConsensusSetup {
    private static final int SNAPSHOT_EVERY = 2_000;

    private ConsensusSetup() {}

    static Path logDirectory(NodeSettings settings) {
        return settings.stateDir().resolve("log");
    }

    /** Prefers a witness as leader: the crash of a node with resources then costs no election. */
    static ConsensusSettings settings(NodeSettings settings, UUID formation, LogOwnership.Entry entry) {
        var peers = settings.consensus().entrySet().stream()
                .map(e -> new ConsensusSettings.Peer(
                        new PeerId(e.getKey().value()),
                        e.getValue().getHostString(),
                        e.getValue().getPort(),
                        settings.members().get(e.getKey()) == NodeRole.WITNESS ? 1 : 0))
                .toList();
        return new ConsensusSettings(
                        settings.cluster(),
                        formation,
                        entry == LogOwnership.Entry.ADDED
                                ? ConsensusSettings.Entry.ADDED
                                : ConsensusSettings.Entry.VOTER,
                        new PeerId(settings.self().value()),
                        peers,
                        logDirectory(settings),
                        settings.electionTimeoutMin(),
                        settings.electionTimeoutMax(),
                        SNAPSHOT_EVERY,
                        Duration.ofMillis(20),
                        settings.keys())
                .alsoAt(MemberAddresses.alsoAt(settings));
    }
}

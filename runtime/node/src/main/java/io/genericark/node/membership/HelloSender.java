package io.genericark.node.membership;

import io.genericark.build.Version;
import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.durable.Formation;
import io.genericark.durable.LogOwnership;
import io.genericark.heartbeat.Datagram.Build;
import io.genericark.heartbeat.Datagram.Hello;
import io.genericark.heartbeat.Datagram.Standing;
import io.genericark.heartbeat.Datagram.Welcome;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.MemberAddresses;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.ReplicatedState;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tells every peer what this node's state directory holds, and whether the peer may join the log. For one thread. */
final class HelloSender {
    /** This program's version, truncated so that it fits into a hello whatever a build has put into it. */
    private static final String VERSION = Version.TEXT.substring(0, Math.min(Version.TEXT.length(), 40));

    private final NodeSettings settings;
    private final OwnIncarnations incarnations;
    private final ReplicatedState replicatedState;
    private final ConsensusLog log;
    private final VoterRepair repair;
    private BiConsumer<String, Hello> send = (to, hello) -> {};
    private BooleanSupplier isReleased = () -> false;
    private long number;

    HelloSender(
            NodeSettings settings,
            OwnIncarnations incarnations,
            ReplicatedState replicatedState,
            ConsensusLog log,
            VoterRepair repair) {
        this.settings = settings;
        this.incarnations = incarnations;
        this.replicatedState = replicatedState;
        this.log = log;
        this.repair = repair;
    }

    /** Sets the paths to use; before this call no hello is sent. */
    void over(BiConsumer<String, Hello> paths) {
        send = paths;
    }

    /** Sets how to tell that the release at this node's start has ended. */
    void watch(BooleanSupplier released) {
        isReleased = released;
    }

    /**
     * Sends a hello to each member and each node that was heard.
     *
     * @param heard may include nodes that are not members, which are told so
     */
    void greet(LogOwnership own, Map<NodeId, Hello> heard) {
        number++;
        var receivers = new TreeSet<>(heard.keySet());
        receivers.addAll(
                MemberAddresses.inForce(settings, replicatedState.state()).keySet());
        for (var peer : receivers) {
            if (!peer.equals(settings.self())) {
                send.accept(peer.value(), hello(own, peer, heard.get(peer)));
            }
        }
    }

    private Hello hello(LogOwnership own, NodeId peer, @Nullable Hello last) {
        var formation = own.formation();
        var welcome =
                last == null ? Welcome.NONE : isStranger(own, peer) ? Welcome.NOT_A_NODE : welcome(formation, last);
        var welcomed = last == null || welcome == Welcome.NONE ? Hello.NONE : last.nonce();
        return new Hello(
                settings.self().value(),
                incarnations.newest(),
                number,
                own.nonce(),
                announced(own),
                formation == null ? Hello.NONE : formation.id(),
                welcome,
                welcomed,
                known(peer),
                build(last));
    }

    /**
     * This node's build for a hello. It includes the version text only for a peer that was heard;
     * {@link Hello#missesReceiver} relies on that.
     */
    private static Build build(@Nullable Hello peer) {
        return new Build(FormatLevels.NEWEST, peer != null ? VERSION : "");
    }

    /** Whether a peer is known not to be a member of the cluster. False without a leader, because this node's state may be outdated. */
    private boolean isStranger(LogOwnership own, NodeId peer) {
        var state = replicatedState.state();
        return standing(own) == Standing.WITH_LEADER
                && state.nodes().containsKey(settings.self())
                && !MemberAddresses.members(state).contains(peer);
    }

    private Welcome welcome(@Nullable Formation formation, Hello peer) {
        if (formation == null
                || peer.standing() != Standing.EMPTY
                || peer.build().formatLevel() < replicatedState.state().formatLevel()) {
            return Welcome.NONE;
        }
        if (mayFound(formation, peer)) {
            return Welcome.AS_FOUNDER;
        }
        return log.consensus().filter(c -> repair.isRemoved(c, peer)).isPresent() ? Welcome.TO_BE_ADDED : Welcome.NONE;
    }

    /** Whether an empty peer is a founder of this log and has not joined it yet. */
    private boolean mayFound(Formation formation, Hello peer) {
        return peer.nonce().equals(formation.founders().get(peer.from())) && known(new NodeId(peer.from())) == 0;
    }

    /**
     * Whether an empty peer has lost its state. A hello from before it joined does not count: its incarnation is not
     * newer than the known one.
     */
    boolean isLost(Formation formation, Hello peer) {
        return !mayFound(formation, peer) && peer.incarnation() > known(new NodeId(peer.from()));
    }

    private long known(NodeId peer) {
        var node = replicatedState.state().nodes().get(peer);
        return node == null ? 0 : node.incarnation();
    }

    /**
     * The standing to put into hellos. A node that is being added says that it follows the leader only when it could join
     * at once, because then it is made a voter.
     */
    private Standing announced(LogOwnership own) {
        var standing = standing(own);
        var state = replicatedState.state();
        var isEarly = own.entry() != LogOwnership.Entry.FOUNDER
                && !state.nodes().containsKey(settings.self())
                && !(MemberAddresses.members(state).contains(settings.self()) && isReleased.getAsBoolean());
        return standing == Standing.WITH_LEADER && isEarly ? Standing.WITHOUT_LEADER : standing;
    }

    Standing standing(LogOwnership own) {
        if (!own.hasLog()) {
            return Standing.EMPTY;
        }
        return log.view().leader().isPresent() ? Standing.WITH_LEADER : Standing.WITHOUT_LEADER;
    }
}

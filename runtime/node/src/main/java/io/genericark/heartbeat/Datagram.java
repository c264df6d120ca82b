package io.genericark.heartbeat;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * A message from one node to another. The receiver's name, and for a heartbeat also its incarnation, is added when it is sent and checked
 * when it arrives.
 */
public sealed interface Datagram {
    /** The sending node. */
    String from();

    /** "These are the commands that I have applied": sent before each hello, from format level 6 on. */
    record History(String from, ByteBuffer summary) implements Datagram {}

    /** "I use this name at a new address": all that such a node sends until a peer has reached it there. */
    record Moved(String from, long incarnation) implements Datagram {}

    /** Whether the sender of a heartbeat hears the current incarnation of its receiver. */
    enum Hearing {
        HEARS_YOU,
        HEARS_YOU_NOT
    }

    /**
     * "I am alive, and I hear you, or not": one round of {@code from}'s current incarnation, and how far it has applied
     * the log. The same round goes to every peer over every path.
     */
    record Heartbeat(String from, long incarnation, long round, Hearing hearing, long appliedIndex)
            implements Datagram {}

    /**
     * "I heard round {@code round} of your incarnation {@code toIncarnation}", from a voter that has applied the voter
     * set {@code votersVersion}. The core decides what this promises.
     */
    record Ack(String from, long fromIncarnation, long toIncarnation, long round, long votersVersion)
            implements Datagram {}

    /** "I heard round {@code round} of your incarnation {@code toIncarnation}, and I do not acknowledge it." */
    record Nack(String from, long toIncarnation, long round, NackReason reason) implements Datagram {}

    /**
     * "This incarnation has ended, and nothing of it acts any more." The node seals it in advance, and its guard sends it after the node's
     * death: the guard needs no key.
     */
    record LastWill(String from, long incarnation) implements Datagram {}

    /**
     * How the sender's log advances. This cannot travel through the log. Sent from format level 6 on.
     *
     * @param number grows with each one that a process sends
     * @param formation whose log it is
     * @param diskStuckMillis for how long a write to its state disk has been waiting
     * @param logStuckMillis for how long it has applied nothing although there is something to apply
     * @param isServing whether its log is stuck, but its services work
     */
    record Progress(
            String from,
            long incarnation,
            long number,
            UUID formation,
            long appliedIndex,
            boolean hasLeader,
            long diskStuckMillis,
            long logStuckMillis,
            boolean isServing)
            implements Datagram {}

    /** Why there is no acknowledgement. */
    enum NackReason {
        /** The log says that this incarnation is lost, stopped or replaced. */
        INCARNATION_OVER,
        /** The voter cannot promise anything at the moment; it may acknowledge a later heartbeat. */
        NO_PROMISE
    }

    /** Which log the sender of a hello has. */
    enum Standing {
        /** The sender has no log: its state directory is empty. */
        EMPTY,
        /** The sender has a log, but knows no leader. */
        WITHOUT_LEADER,
        /** The sender has a log, and knows the leader. */
        WITH_LEADER
    }

    /** Whether the receiver of a hello may join the sender's log. */
    enum Welcome {
        NONE,
        /** The sender has entered the log as one of the cluster's first voters. */
        AS_FOUNDER,
        /** The voters have removed the receiver, and add it again once it has joined. */
        TO_BE_ADDED,
        /** The sender cannot enter the log, because the cluster has no node of its name. An operator can add it. */
        NOT_A_NODE
    }

    /**
     * "This is my state directory": sent before and after there is a cluster, so that an empty disk is not mistaken for a new cluster, or a
     * voter that lost its votes for a healthy one.
     *
     * @param number grows with each hello of an incarnation
     * @param nonce of the sender's state directory
     * @param formation whose log it holds; {@link #NONE} when it is empty
     * @param welcomed the nonce for which {@code welcome} is valid; {@link #NONE} without one
     * @param knownIncarnation the newest incarnation of the receiver in the sender's log; 0 when there is none
     * @param build what the sender runs
     * @param news what parts of the sender tell the same parts of its peers; empty for peers that do not report their version
     */
    record Hello(
            String from,
            long incarnation,
            long number,
            UUID nonce,
            Standing standing,
            UUID formation,
            Welcome welcome,
            UUID welcomed,
            long knownIncarnation,
            Build build,
            String news)
            implements Datagram {
        public static final UUID NONE = new UUID(0, 0);

        /** A hello without news. */
        public Hello(
                String from,
                long incarnation,
                long number,
                UUID nonce,
                Standing standing,
                UUID formation,
                Welcome welcome,
                UUID welcomed,
                long knownIncarnation,
                Build build) {
            this(from, incarnation, number, nonce, standing, formation, welcome, welcomed, knownIncarnation, build, "");
        }

        Hello with(String otherNews) {
            return new Hello(
                    from,
                    incarnation,
                    number,
                    nonce,
                    standing,
                    formation,
                    welcome,
                    welcomed,
                    knownIncarnation,
                    build,
                    otherNews);
        }

        /**
         * Whether the sender gets no hellos from the receiver. A node adds its version in words exactly
         * while it does get them.
         */
        public boolean missesReceiver() {
            return build.version().isEmpty();
        }

        /** Whether a node with this state directory may join the sender's log. */
        public boolean invites(UUID directory) {
            return (welcome == Welcome.AS_FOUNDER || welcome == Welcome.TO_BE_ADDED) && welcomed.equals(directory);
        }
    }

    /**
     * A version of ark.
     *
     * @param formatLevel the newest format of the log that it reads
     * @param version for people; empty while the sender does not hear the receiver
     */
    record Build(int formatLevel, String version) {}
}

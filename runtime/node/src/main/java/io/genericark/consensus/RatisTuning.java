package io.genericark.consensus;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.genericark.store.voter.PeerId;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Translates our settings to Ratis' own: safe values where its defaults are not, and buffers for a heap of 64 MB. */
final class RatisTuning {
    /** The largest command accepted; a quarter of what one append may carry. */
    static final int MAX_COMMAND_BYTES = 256 * 1024;

    private static final SizeInBytes APPEND_BYTES = SizeInBytes.valueOf("1MB");
    /** The largest gRPC message. Ratis requires 1 MB more than one append, and its default is as large as the whole heap. */
    private static final SizeInBytes MESSAGE_BYTES = SizeInBytes.valueOf("4MB");

    /** The size of a snapshot chunk. Each chunk is answered, so {@link SilentPeers} does not cut off a follower on a slow network. */
    private static final SizeInBytes SNAPSHOT_CHUNK_BYTES = SizeInBytes.valueOf("128KB");

    private static final SizeInBytes QUEUE_BYTES = SizeInBytes.valueOf("8MB");
    private static final long NEVER_DAYS = 10_000;
    /** The entries between snapshots when there is a passive voter, because each write to it carries all entries since the last snapshot. */
    private static final int PASSIVE_LOG_ENTRIES = 200;

    private RatisTuning() {}

    static RaftGroup group(ConsensusSettings settings) {
        return RaftGroup.valueOf(RaftGroupId.valueOf(settings.group()), peers(settings));
    }

    /** The group as known before a log is read: a peer that is not in the group does not vote. */
    static RaftGroup firstGroup(ConsensusSettings settings) {
        return switch (settings.entry()) {
            case VOTER -> group(settings);
            case ADDED -> RaftGroup.valueOf(RaftGroupId.valueOf(settings.group()));
        };
    }

    /** All voters as Ratis peers: the nodes, and the passive voter if there is one. */
    static List<RaftPeer> peers(ConsensusSettings settings) {
        return Stream.concat(
                        nodes(settings).stream(),
                        settings.passiveVoter().stream().map(PassiveVoter::id).map(RatisTuning::passivePeer))
                .toList();
    }

    /** The voters that are nodes, and so have an address, as Ratis peers. */
    static List<RaftPeer> nodes(ConsensusSettings settings) {
        return settings.peers().stream().map(peer -> peer(settings, peer.id())).toList();
    }

    static RaftPeer passivePeer(PeerId voter) {
        return RaftPeer.newBuilder().setId(raftId(voter)).build();
    }

    static RaftPeerId raftId(PeerId peer) {
        return RaftPeerId.valueOf(peer.value());
    }

    /** A peer as Ratis knows it: by name, and with the priority that the settings give it. */
    static RaftPeer peer(ConsensusSettings settings, PeerId id) {
        return RaftPeer.newBuilder()
                .setId(raftId(id))
                .setAddress(PeerAddresses.name(settings.group(), id))
                .setPriority(settings.peers().stream()
                        .filter(peer -> peer.id().equals(id))
                        .mapToInt(ConsensusSettings.Peer::priority)
                        .findFirst()
                        .orElse(0))
                .build();
    }

    static RaftProperties properties(ConsensusSettings settings) {
        RaftProperties properties = new RaftProperties();
        network(properties, settings);
        timing(properties, settings);
        log(properties, settings);
        snapshots(properties, settings);
        PassiveRpcType.use(properties);
        return properties;
    }

    private static ConsensusSettings.Peer self(ConsensusSettings settings) {
        return settings.peers().stream()
                .filter(peer -> peer.id().equals(settings.self()))
                .findFirst()
                .orElseThrow();
    }

    private static void network(RaftProperties properties, ConsensusSettings settings) {
        ConsensusSettings.Peer self = self(settings);
        GrpcConfigKeys.Server.setHost(properties, self.host());
        GrpcConfigKeys.Server.setPort(properties, self.port());
        GrpcConfigKeys.Server.setAsyncRequestThreadPoolSize(properties, 8);
        // event loops of the kind that InboundConnections needs, and no native library
        GrpcConfigKeys.setUseEpoll(properties, false);
        GrpcConfigKeys.Server.setBossGroupSize(properties, 1);
        GrpcConfigKeys.Server.setWorkerGroupSize(properties, 2);
        GrpcConfigKeys.setMessageSizeMax(properties, MESSAGE_BYTES);
        GrpcConfigKeys.setFlowControlWindow(properties, SizeInBytes.valueOf("256KB"));
    }

    private static void timing(RaftProperties properties, ConsensusSettings settings) {
        TimeDuration electionMax = time(settings.electionTimeoutMax());
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(settings.electionTimeoutMin()));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, electionMax);
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, time(requestTimeout(settings)));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, electionMax);
        // a paused peer steps down, which is enough; by default, one that was paused for a minute shuts itself down
        RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.valueOf(NEVER_DAYS, DAYS));
        // how long a leader keeps sending to a peer that is down without a pause; by default a minute
        RaftServerConfigKeys.Rpc.setSlownessTimeout(properties, time(requestTimeout(settings)));
        // the default waits up to 5 s before it retries a peer that was down
        properties.set(RaftServerConfigKeys.Log.Appender.RETRY_POLICY_KEY, "1ms,10,50ms,100000");
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Read.setLeaderLeaseEnabled(properties, false);
    }

    /** The time after which an unanswered message between peers counts as lost. */
    static Duration requestTimeout(ConsensusSettings settings) {
        Duration two = settings.electionTimeoutMax().multipliedBy(2);
        Duration floor = Duration.ofSeconds(1);
        return two.compareTo(floor) > 0 ? two : floor;
    }

    private static void log(RaftProperties properties, ConsensusSettings settings) {
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().toFile()));
        RaftServerConfigKeys.Log.setCorruptionPolicy(properties, RaftServerConfigKeys.Log.CorruptionPolicy.EXCEPTION);
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf("1MB"));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("64KB"));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 2);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf("4MB"));
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("1088KB"));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, APPEND_BYTES);
        RaftServerConfigKeys.Log.setQueueByteLimit(properties, QUEUE_BYTES);
        RaftServerConfigKeys.Write.setByteLimit(properties, QUEUE_BYTES);
        // saves a log entry per commit, and so half the fsyncs; a restarted peer asks the leader instead
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    }

    private static void snapshots(RaftProperties properties, ConsensusSettings settings) {
        RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, true);
        RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(properties, snapshotEvery(settings));
        RaftServerConfigKeys.Snapshot.setTriggerWhenStopEnabled(properties, false);
        RaftServerConfigKeys.Snapshot.setRetentionFileNum(properties, 2);
        // a peer that is down must not keep the others from purging; it gets the snapshot
        RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(properties, true);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.Appender.setSnapshotChunkSizeMax(properties, SNAPSHOT_CHUNK_BYTES);
    }

    private static int snapshotEvery(ConsensusSettings settings) {
        return settings.passiveVoter().isPresent() || settings.peers().size() == 2
                ? Math.min(settings.snapshotEvery(), PASSIVE_LOG_ENTRIES)
                : settings.snapshotEvery();
    }

    private static TimeDuration time(Duration duration) {
        return TimeDuration.valueOf(duration.toMillis(), MILLISECONDS);
    }
}

package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.audit.AuditTrail;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.logging.LogLine;
import io.genericark.logging.OutputFiles;
import io.genericark.logging.RecentLines;
import io.genericark.node.common.NodeLog;
import io.genericark.node.common.NodeSettings;
import io.genericark.node.common.ReplicatedState;
import io.genericark.timing.DelayHistory;
import io.genericark.timing.Delays;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The log, the output of daemons, the audit trail and the measured delays of this node. Blocks on the disk. */
final class NodeLogs {
    private static final int MOST_LINES = 10_000;
    private static final int MOST_ENTRIES = 1_000;

    private final NodeId self;
    private final Supplier<ClusterState> state;
    private final Optional<RecentLines> recent;
    private final Path output;
    private final AuditTrail trail;
    private final LongFunction<Delays> delaysSince;

    NodeLogs(NodeSettings settings, ReplicatedState replicatedState, DelayHistory delays) {
        this(
                settings.self(),
                replicatedState::state,
                NodeLog.recent(),
                settings.stateDir().resolve(OutputFiles.DIRECTORY),
                new AuditTrail(settings.stateDir().resolve("audit")),
                delays::since);
    }

    NodeLogs(
            NodeId self,
            Supplier<ClusterState> state,
            Optional<RecentLines> recent,
            Path output,
            AuditTrail trail,
            LongFunction<Delays> delaysSince) {
        this.self = self;
        this.state = state;
        this.recent = recent;
        this.output = output;
        this.trail = trail;
        this.delaysSince = delaysSince;
    }

    /** The audit trail in which this node records the requests that it gets. */
    NodeAudit ofThisNode() {
        return new NodeAudit(self, trail);
    }

    AdminReply measurements(AdminRequest.Measurements asked) {
        return new AdminReply.Measured(delaysSince.apply(asked.sinceMillis()));
    }

    AdminReply lines(AdminRequest.Logs asked) {
        if (recent.isEmpty()) {
            return failed(Failure.UNAVAILABLE, Message.of("{} keeps no log", self));
        }
        var names = names(asked.tag());
        try {
            var found = recent.get()
                    .find(new RecentLines.Query(
                            asked.after(),
                            asked.before(),
                            asked.sinceMillis(),
                            Math.clamp(asked.count(), 1, MOST_LINES),
                            line -> line.level().toInt() >= asked.level().toInt() && isAbout(line, names)));
            return new AdminReply.LogLines(found.lines(), found.hasEarlier(), found.last());
        } catch (IOException e) {
            return failed(Failure.UNAVAILABLE, Message.of("{} cannot read its log: {}", self, e));
        }
    }

    /** Unreadable files are refused, because a node that is too old for this request answers that it is unavailable. */
    AdminReply output(AdminRequest.DaemonOutput asked) {
        try {
            var found = OutputFiles.of(output, asked.tag().value())
                    .find(new RecentLines.Query(
                            asked.after(),
                            asked.before(),
                            asked.sinceMillis(),
                            Math.clamp(asked.count(), 1, MOST_LINES),
                            _ -> true));
            return new AdminReply.LogLines(found.lines(), found.hasEarlier(), found.last());
        } catch (IOException e) {
            return failed(Failure.REFUSED, Message.of("{} cannot read its log: {}", self, e));
        }
    }

    /**
     * The names that a log line must mention to match a tag: all resources of its hierarchy. Empty, which matches all
     * lines, without a tag.
     */
    private List<String> names(String tag) {
        if (tag.isEmpty()) {
            return List.of();
        }
        var now = state.get();
        var service = Hierarchies.of(now, new Tag(tag));
        return Stream.concat(service.members().stream(), Stream.of(service.name()))
                .map(Tag::value)
                .distinct()
                .toList();
    }

    private static boolean isAbout(LogLine line, List<String> names) {
        return names.isEmpty() || names.stream().anyMatch(line::mentions);
    }

    AdminReply audit(AdminRequest.Audit asked) {
        try {
            return new AdminReply.Audited(trail.since(asked.sinceMillis(), Math.clamp(asked.count(), 1, MOST_ENTRIES)));
        } catch (IOException e) {
            return failed(Failure.UNAVAILABLE, Message.of("{}: {}", self, Message.of(e)));
        }
    }

    private static AdminReply failed(Failure failure, Message text) {
        return new AdminReply.Failed(failure, text);
    }
}

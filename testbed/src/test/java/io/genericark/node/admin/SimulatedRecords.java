package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.audit.AuditTrail;
import io.genericark.core.NodeId;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.OperationId;
import io.genericark.history.HistoryFiles;
import io.genericark.history.HistoryRecorder;
import io.genericark.kitclient.protocol.KitInfo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Gives a simulated node of the manual the real history, audit trail and description of kits. */
public final class SimulatedRecords {
    private final NodeId self;
    private final Path directory;
    private final AuditTrail trail;

    public SimulatedRecords(NodeId self, Path directory) {
        this.self = self;
        this.directory = directory;
        trail = new AuditTrail(directory);
    }

    public static AdminReply.Kit describe(KitInfo kit) {
        return NodeAdmin.kit(kit);
    }

    public AdminReply latest(List<AppliedCommand> log, AdminRequest.Operations asked) {
        return history(log).latest(asked);
    }

    public AdminReply one(List<AppliedCommand> log, OperationId id) {
        return history(log).one(id);
    }

    /** The history of a log. Its recorder is not started, so it keeps everything in memory and has no thread. */
    private NodeHistory history(List<AppliedCommand> log) {
        var recorder = new HistoryRecorder(new HistoryFiles(directory.resolve("history")));
        log.forEach(recorder::applied);
        return new NodeHistory(self, recorder);
    }

    /** Returns when the entry is on disk, so that the directory can be deleted. A read waits for the writes before it. */
    public void record(long atMillis, AdminRequest request, String by, AdminReply reply) {
        new NodeAudit(self, trail).record(atMillis, request, by, reply);
        var _ = audit(new AdminRequest.Audit(self, atMillis, 1));
    }

    public AdminReply audit(AdminRequest.Audit asked) {
        try {
            return new AdminReply.Audited(trail.since(asked.sinceMillis(), asked.count()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

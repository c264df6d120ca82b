package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.NodeReport;
import io.genericark.core.node.NodeEvent;
import io.genericark.node.checks.ChecksWiring;
import io.genericark.node.common.DrillRecord;
import io.genericark.node.files.DiffWiring;
import io.genericark.node.kits.PushedKits;
import io.genericark.node.monitoring.ProtectionWatch;
import io.genericark.node.plugins.PluginService;
import io.genericark.node.secrets.NodeSecrets;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What this node answers to requests that name it, whichever node they were given to.
 *
 * @param probes separate from the other checks, so that a long preflight does not let a start go unchecked
 */
record OwnAnswers(
        NodeLogs logs,
        NodeHistory history,
        DrillRecord drill,
        ProtectionWatch protection,
        ChecksWiring readiness,
        Supplier<NodeReport> report,
        Consumer<NodeEvent> events,
        PushedKits pushed,
        PluginService plugins,
        NodeInspections inspections,
        DiffWiring.Parts files,
        NodeSecrets secrets,
        BackgroundChecks background,
        BackgroundChecks probes) {
    AdminReply answer(AdminRequest.ToNode request) {
        return switch (request) {
            case AdminRequest.Logs asked -> logs.lines(asked);
            case AdminRequest.DaemonOutput asked -> logs.output(asked);
            case AdminRequest.Audit asked -> logs.audit(asked);
            case AdminRequest.Measurements asked -> logs.measurements(asked);
            case AdminRequest.OperationsBetween asked -> history.between(asked);
            case AdminRequest.ProtectionPeriods asked -> protection.answer(asked);
            case AdminRequest.DrillRecording asked -> drill.read(asked.drill());
            case AdminRequest.KitEdits asked -> pushed.edits(asked);
            case AdminRequest.Checks _ -> checks();
            case AdminRequest.Rehearse asked -> readiness.rehearsals().rehearse(asked.tags());
            case AdminRequest.Rehearsals _ -> readiness.rehearsals().rehearsed();
            case AdminRequest.PassedPreflights _ -> readiness.preflights().preflighted();
            case AdminRequest.AcceptRehearsal asked -> readiness.rehearsals().accept(asked.tags());
            case AdminRequest.PluginStep step -> plugins.answer(step);
            case AdminRequest.InspectOn asked ->
                background.answer(
                        asked, () -> inspections.inspect(new AdminRequest.Inspect(asked.tag(), asked.inspection())));
            case AdminRequest.ExamineOn asked -> background.answer(asked, () -> inspections.examine(asked.scope()));
            case AdminRequest.Probe asked -> probes.answer(asked, () -> inspections.probe(asked));
            case AdminRequest.ScanFiles asked ->
                background.answer(asked, () -> files.monitor().scan(asked.tag()));
            case AdminRequest.LastFiles asked -> files.monitor().latest(asked);
            case AdminRequest.CopyFiles asked -> background.answer(asked, () -> copy(asked));
            case AdminRequest.ReadFile asked -> files.copier().part(asked);
            case AdminRequest.Secrets _ -> secrets.list();
            case AdminRequest.ReadSecret asked -> secrets.read(asked);
            case AdminRequest.Repair asked -> {
                events.accept(new NodeEvent.RepairRequested(asked.tag()));
                yield checks();
            }
        };
    }

    /** The scan lets the status follow soon. */
    private AdminReply copy(AdminRequest.CopyFiles request) {
        var copied = files.copier().copy(request);
        var _ = files.monitor().scan(request.tag());
        return copied;
    }

    private AdminReply checks() {
        return new AdminReply.Checked(report.get().resources());
    }
}

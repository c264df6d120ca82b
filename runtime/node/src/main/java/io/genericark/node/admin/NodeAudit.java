package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.Permission;
import io.genericark.audit.AuditEntry;
import io.genericark.audit.AuditEntry.Result;
import io.genericark.audit.AuditTrail;
import io.genericark.audit.CommandDescription;
import io.genericark.audit.Requester;
import io.genericark.codec.SubmitResult;
import io.genericark.core.ClusterEvent;
import io.genericark.core.NodeId;
import io.genericark.text.Printable;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps which change this node was asked for, by whom, and what it answered: in the audit trail and in the log. Thread-safe. */
final class NodeAudit {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAudit.class);
    private static final int LONGEST = 500;

    /** The least time between two recorded denials of a read-only user, who must not be able to push others' requests out of the trail. */
    private static final long BETWEEN_DENIALS_MILLIS = TimeUnit.MINUTES.toMillis(1);

    private final NodeId self;
    private final AuditTrail trail;
    private final Map<String, Long> denied = new ConcurrentHashMap<>();

    private record Outcome(long index, Result result, String answer) {}

    NodeAudit(NodeId self, AuditTrail trail) {
        this.self = self;
        this.trail = trail;
    }

    /** Does nothing for a request that asks for no change. */
    void record(long atMillis, AdminRequest request, String by, AdminReply reply) {
        var words = words(request);
        if (!words.isEmpty() && !(reply instanceof AdminReply.Pending)) { // such a request is repeated
            var outcome = outcome(reply);
            add(new AuditEntry(
                    outcome.index(),
                    atMillis,
                    self.value(),
                    by,
                    cut(words) + reason(request),
                    outcome.result(),
                    cut(outcome.answer())));
        }
    }

    /** A request that the user may not make. Of a user who may only read, one a minute is kept. */
    void denied(long atMillis, AdminRequest request, String by, Permission permission) {
        var words = wordsOfDenied(request);
        var account = Requester.account(by);
        var isReader = permission == Permission.READ;
        if (!words.isEmpty() && (!isReader || atMillis - denied.getOrDefault(account, 0L) >= BETWEEN_DENIALS_MILLIS)) {
            denied.put(account, atMillis);
            var why = isReader ? "read-only access" : "not for operators";
            add(new AuditEntry(0, atMillis, self.value(), by, cut(words), Result.NOT_PERMITTED, why));
        }
    }

    private void add(AuditEntry entry) {
        trail.add(entry);
        LOG.info(
                "{} asked: {}: {}{}",
                entry.by(),
                entry.request(),
                entry.result().name().toLowerCase(java.util.Locale.ROOT).replace('_', ' '),
                entry.answer().isEmpty() ? "" : ": " + entry.answer());
    }

    private static String reason(AdminRequest request) {
        return request instanceof AdminRequest.Reasoned given && !given.reason().isBlank()
                ? "; reason: " + cut(Printable.of(given.reason()))
                : "";
    }

    private static String cut(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
    }

    /**
     * Describes a denied request for the audit log. That includes some that change nothing, because a push or a backup is
     * denied at them.
     */
    private static String wordsOfDenied(AdminRequest request) {
        return switch (request) {
            case AdminRequest.ReviewPush review -> words(review.push());
            case AdminRequest.KitFiles _ -> "read the files of all kits";
            case AdminRequest.RunKit run -> "run " + run.action() + " of " + run.tag();
            default -> words(request);
        };
    }

    private static String words(AdminRequest request) {
        return switch (request) {
            case AdminRequest.Submit submit -> CommandDescription.of(submit.command());
            case AdminRequest.PushKit push ->
                "push kit " + push.name() + " to " + (push.to().isEmpty() ? "all nodes" : push.to());
            case AdminRequest.ReviewPush review ->
                review.overwrite().isEmpty()
                        ? ""
                        : "replace changes of kit " + review.push().name() + " on " + review.overwrite();
            case AdminRequest.InstallKit install -> "install kit " + install.name();
            case AdminRequest.ChangePlugin change -> change.change().word() + " plugin " + change.subject();
            case AdminRequest.ChangePluginWith(var change, var options) ->
                words(change) + (options.allNodes() ? " on all nodes" : "") + (options.force() ? ", forced" : "");
            case AdminRequest.SetSecret set -> "set the secret " + set.name();
            case AdminRequest.CopyFiles copy ->
                "copy " + copy.files().size() + " files of " + copy.tag() + " from " + copy.from() + " to "
                        + copy.node();
            case AdminRequest.Fence fence -> "fence " + fence.node();
            case AdminRequest.FormCluster _ -> "form a new cluster";
            case AdminRequest.RecoverCluster _ -> "recover the cluster from this node";
            case AdminRequest.AcceptRehearsal accept ->
                "accept the rehearsal of " + accept.tags() + " on " + accept.node();
            case AdminRequest.Repair repair -> "request a repair of " + repair.tag() + " on " + repair.node();
            case AdminRequest.GetSnapshot _,
                    AdminRequest.Run _,
                    AdminRequest.Login _,
                    AdminRequest.Checks _,
                    AdminRequest.Rehearse _,
                    AdminRequest.Rehearsals _,
                    AdminRequest.PassedPreflights _,
                    AdminRequest.ScanFiles _,
                    AdminRequest.LastFiles _,
                    AdminRequest.Watch _,
                    AdminRequest.Operations _,
                    AdminRequest.OneOperation _,
                    AdminRequest.Logs _,
                    AdminRequest.DaemonOutput _,
                    AdminRequest.Audit _,
                    AdminRequest.Measurements _,
                    AdminRequest.OperationsBetween _,
                    AdminRequest.ProtectionPeriods _,
                    AdminRequest.DrillRecording _,
                    AdminRequest.Kits _,
                    AdminRequest.OneKit _,
                    AdminRequest.KitFiles _,
                    AdminRequest.KitEdits _,
                    AdminRequest.RunKit _,
                    AdminRequest.Inspect _,
                    AdminRequest.Examine _,
                    AdminRequest.InspectOn _,
                    AdminRequest.ExamineOn _,
                    AdminRequest.Probe _,
                    AdminRequest.PlanRecovery _,
                    AdminRequest.Configuration _,
                    AdminRequest.BetweenNodes _,
                    AdminRequest.Secrets _,
                    AdminRequest.Plugins _ -> "";
        };
    }

    private static Outcome outcome(AdminReply reply) {
        return switch (reply) {
            case AdminReply.Submitted(SubmitResult.Accepted accepted) ->
                new Outcome(
                        accepted.index(),
                        Result.DONE,
                        accepted.events().stream().map(ClusterEvent::text).collect(Collectors.joining("; ")));
            case AdminReply.Submitted(SubmitResult.Refused refused) ->
                new Outcome(refused.index(), Result.REFUSED, refused.refusal().text());
            case AdminReply.PluginChanged(String text) -> new Outcome(0, Result.DONE, text);
            case AdminReply.ClusterFormed(String text) -> new Outcome(0, Result.DONE, text);
            case AdminReply.CopiedFiles copied ->
                copied.failures().isEmpty()
                        ? new Outcome(0, Result.DONE, "")
                        : new Outcome(
                                0,
                                Result.DONE,
                                "not copied: "
                                        + String.join(", ", copied.failures().keySet()));
            case AdminReply.Fenced _ -> new Outcome(0, Result.DONE, "");
            case AdminReply.Failed failed ->
                new Outcome(
                        0,
                        switch (failed.failure()) {
                            case UNKNOWN -> Result.UNKNOWN;
                            case NOT_PERMITTED -> Result.NOT_PERMITTED;
                            case BAD_REQUEST, NO_QUORUM, NOT_FOUND, REFUSED, UNAVAILABLE -> Result.REFUSED;
                        },
                        failed.text());
            case AdminReply.Snapshot _,
                    AdminReply.Printed _,
                    AdminReply.Exited _,
                    AdminReply.Event _,
                    AdminReply.Token _,
                    AdminReply.User _,
                    AdminReply.History _,
                    AdminReply.LogLines _,
                    AdminReply.Audited _,
                    AdminReply.Measured _,
                    AdminReply.RecordedProtection _,
                    AdminReply.RecordedDrill _,
                    AdminReply.Checked _,
                    AdminReply.Rehearsed _,
                    AdminReply.Preflighted _,
                    AdminReply.ListedFiles _,
                    AdminReply.FilePart _,
                    AdminReply.SecretList _,
                    AdminReply.SecretValue _,
                    AdminReply.KitList _,
                    AdminReply.KitFileList _,
                    AdminReply.KitEdited _,
                    AdminReply.KitRan _,
                    AdminReply.Inspected _,
                    AdminReply.Examined _,
                    AdminReply.Probed _,
                    AdminReply.Pending _,
                    AdminReply.RecoveryPlan _,
                    AdminReply.Configured _,
                    AdminReply.JarPart _,
                    AdminReply.PluginProgress _,
                    AdminReply.PluginList _ -> new Outcome(0, Result.DONE, "");
        };
    }
}

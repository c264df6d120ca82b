package io.genericark.shell.view;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.advice.Advice;
import io.genericark.core.advice.Remedies;
import io.genericark.core.protection.Protection;
import io.genericark.core.protection.Reason;
import io.genericark.core.protection.Risk;
import io.genericark.core.protection.ServiceProtection;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a service that should run would come back if its machine died now.
 *
 * @param hierarchy the name of its hierarchy
 * @param service the top resource that should run; another one than {@code hierarchy} if that is stopped
 * @param standby the node that would take over, or the one that the reason is about; empty if there is none
 * @param reason the word of a {@link Reason}; empty unless the service is not protected
 * @param sinceMillisAgo for how long the answering node has seen it without protection; -1 if it is protected, or that is not known
 * @param why a clause; empty unless the service is not protected, or that is not known
 */
public record ProtectionRow(
        String hierarchy,
        String service,
        Verdict verdict,
        String standby,
        String reason,
        long sinceMillisAgo,
        Message why,
        Message next,
        List<String> commands,
        List<RiskRow> risks) {
    /** The answer in a word. */
    public enum Verdict {
        PROTECTED,
        NOT_PROTECTED,
        RESTARTS_IN_PLACE,
        UNKNOWN
    }

    /** What a failover would change or risk, or what was not examined. */
    public record RiskRow(String kind, boolean isUnexamined, Message text, Message next, List<String> commands) {
        static RiskRow of(Risk risk) {
            return new RiskRow(
                    risk.kind().word(),
                    risk.kind().isUnexamined(),
                    risk.what(),
                    risk.advice().text(),
                    risk.advice().commands());
        }

        boolean is(Risk.Kind other) {
            return kind.equals(other.word());
        }
    }

    public ProtectionRow {
        commands = List.copyOf(commands);
        risks = List.copyOf(risks);
    }

    /** A row for each service that should run. */
    public static List<ProtectionRow> all(ClusterSnapshot snapshot) {
        return snapshot.protections().services().values().stream()
                .map(service -> of(snapshot, service))
                .toList();
    }

    /** The row of this service; empty if it should not run. */
    public static Optional<ProtectionRow> of(ClusterSnapshot snapshot, Hierarchy hierarchy) {
        return snapshot.protections().of(hierarchy).map(service -> of(snapshot, service));
    }

    /** A node without quorum does not know what has changed since it lost it. */
    private static ServiceProtection withoutQuorum(ClusterSnapshot snapshot, ServiceProtection service) {
        return unknown(
                service,
                Message.of(MessageId.NO_QUORUM, snapshot.report().node()),
                Advice.of(Remedies.inspect("ark cluster quorum")));
    }

    /** The state does not know yet whether a silent node is dead. That matters for the owner, the standby, and a vote that a failover needs. */
    private static ServiceProtection withSilence(ClusterSnapshot snapshot, ServiceProtection service) {
        if (!(service.verdict() instanceof Protection.Protected(NodeId standby))) {
            return service;
        }
        var state = snapshot.state();
        var others = state.nodes().values().stream()
                .filter(node -> node.presence().mayAct() && !node.id().equals(service.owner()))
                .map(ClusterNode::id)
                .toList();
        var votes = others.stream().filter(node -> !snapshot.isSilent(node)).count() + (state.store() == null ? 0 : 1);
        var needed = Stream.concat(
                Stream.of(Objects.requireNonNull(service.owner()), standby),
                votes < state.majority() ? others.stream() : Stream.empty());
        return needed.filter(snapshot::isSilent)
                .findFirst()
                .map(node -> unknown(service, Message.of("{} is silent", node), Advice.of(Remedies.why(node))))
                .orElse(service);
    }

    private static ServiceProtection unknown(ServiceProtection service, Message why, Advice advice) {
        var verdict = new Protection.Unknown(why, advice);
        return new ServiceProtection(service.hierarchy(), service.owner(), null, verdict, List.of());
    }

    private static ProtectionRow of(ClusterSnapshot snapshot, ServiceProtection judged) {
        var service = snapshot.hasQuorum() ? withSilence(snapshot, judged) : withoutQuorum(snapshot, judged);
        return switch (service.verdict()) {
            case Protection.Protected _ -> row(service, Verdict.PROTECTED, "", -1, Message.EMPTY, Advice.NONE);
            case Protection.RestartsInPlace _ ->
                row(service, Verdict.RESTARTS_IN_PLACE, "", -1, Message.EMPTY, Advice.NONE);
            case Protection.Unknown unknown -> row(service, Verdict.UNKNOWN, "", -1, unknown.why(), unknown.advice());
            case Protection.NotProtected not ->
                row(
                        service,
                        Verdict.NOT_PROTECTED,
                        not.reason().word(),
                        unprotectedMillis(snapshot, service.name()),
                        not.why(),
                        advice(snapshot, service, not));
        };
    }

    /** Only the answering node knows whether a kit is shipped, a script or a jar. */
    private static Advice advice(ClusterSnapshot snapshot, ServiceProtection service, Protection.NotProtected verdict) {
        var standby = service.standby();
        return verdict.reason() == Reason.KIT && standby != null
                ? Advice.inWords(snapshot.remedy(KitCompatibility.of(snapshot.state(), service.hierarchy(), standby)))
                : verdict.advice();
    }

    private static long unprotectedMillis(ClusterSnapshot snapshot, Tag hierarchy) {
        return snapshot.millisSince(snapshot.report().unprotectedSince().getOrDefault(hierarchy, 0L));
    }

    private static ProtectionRow row(
            ServiceProtection service,
            Verdict verdict,
            String reason,
            long sinceMillisAgo,
            Message why,
            Advice advice) {
        return new ProtectionRow(
                service.name().value(),
                service.name().value(),
                verdict,
                Objects.toString(service.standby(), ""),
                reason,
                sinceMillisAgo,
                why,
                advice.text(),
                advice.commands(),
                service.risks().stream().map(RiskRow::of).toList());
    }

    public boolean has(Reason other) {
        return reason.equals(other.word());
    }

    /** The verdict as a sentence, with its reason. */
    @JsonProperty
    public Message text() {
        return switch (verdict) {
            case PROTECTED -> Message.of("{} is protected: {} would take over", service, standby);
            case NOT_PROTECTED -> Message.of("{}: {}", Message.of(MessageId.NOT_PROTECTED, service), why);
            case RESTARTS_IN_PLACE ->
                Message.of(
                        "{} restarts in place after a failure or a reboot; a single server has no failover", service);
            case UNKNOWN -> Message.of("{}: {}", Message.of(MessageId.PROTECTION_UNKNOWN, service), why);
        };
    }

    /** The verdict as a note, with what to do next. */
    public ProblemRow note() {
        return new ProblemRow(Severity.INFO, service, text(), next, commands);
    }

    /** Whether the service has been without protection for this long. One whose time is not known has only just lost it. */
    public boolean isUnprotectedFor(Duration time) {
        return verdict == Verdict.NOT_PROTECTED && Math.max(0, sinceMillisAgo) >= time.toMillis();
    }
}

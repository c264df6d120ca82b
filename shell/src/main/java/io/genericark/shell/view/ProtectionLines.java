package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.core.protection.Reason;
import io.genericark.core.protection.Risk;
import io.genericark.shell.view.ProtectionRow.Verdict;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the status says to people about protection. A problem that is the reason why services are not protected says so, and keeps its
 * number and its advice. The other reasons are notes, and so are the risks that nothing else shows. Pure.
 *
 * @param problems those of the status, in its order
 * @param notes in addition to those of the status
 */
public record ProtectionLines(List<ProblemRow> problems, List<ProblemRow> notes) {
    public ProtectionLines {
        problems = List.copyOf(problems);
        notes = List.copyOf(notes);
    }

    public static ProtectionLines of(StatusView status) {
        return of(status, status.problems());
    }

    /** Every reason as a note, for a report that does not show the problems of the status. */
    public static List<ProblemRow> notesAlone(StatusView status) {
        return of(status, List.of()).notes();
    }

    private static ProtectionLines of(StatusView status, List<ProblemRow> shown) {
        if (status.health() == StatusView.Health.NO_QUORUM) {
            return new ProtectionLines(shown, List.of());
        }
        var open = status.protection().stream()
                .filter(row -> !row.why().isEmpty() && !isObvious(row, shown) && !isDifference(row))
                .toList();
        var problems = new ArrayList<ProblemRow>();
        var explained = new HashSet<ProtectionRow>();
        for (var problem : shown) {
            var services = open.stream()
                    .filter(row -> !explained.contains(row) && (isRestated(problem, row) || isReason(problem, row)))
                    .toList();
            explained.addAll(services);
            problems.add(
                    services.isEmpty()
                            ? problem
                            : problem.worded(
                                    text(
                                            services,
                                            isRestated(problem, services.getFirst())
                                                    ? services.getFirst().why()
                                                    : problem.text()),
                                    advice(problem, services.getFirst())));
        }
        var reasons = open.stream()
                .filter(row -> !explained.contains(row))
                .collect(Collectors.groupingBy(
                        row -> List.of(row.verdict() == Verdict.UNKNOWN ? row.text() : row.why(), row.next()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(alike -> alike.size() == 1
                        ? alike.getFirst().note()
                        : alike.getFirst()
                                .note()
                                .worded(
                                        text(alike, alike.getFirst().why()),
                                        alike.getFirst().next()));
        return new ProtectionLines(
                problems,
                Stream.concat(reasons, risks(status.protection()).stream()).toList());
    }

    /** The notes about the risks that are neither a problem nor a note of the cluster. */
    public static List<ProblemRow> risks(List<ProtectionRow> services) {
        var notes = new LinkedHashMap<Message, ProblemRow>();
        for (var service : services) {
            for (var risk : service.risks()) {
                if (risk.is(Risk.Kind.PENDING_PARAMETER) || risk.is(Risk.Kind.CABLE_FAULT)) {
                    notes.putIfAbsent(
                            risk.text(),
                            new ProblemRow(
                                    Severity.INFO, service.service(), risk.text(), risk.next(), risk.commands()));
                }
            }
        }
        return List.copyOf(notes.values());
    }

    /** Files that differ have a note of their own. */
    private static boolean isDifference(ProtectionRow service) {
        return service.verdict() == Verdict.UNKNOWN
                && service.why().parts().anyMatch(part -> part.id() == MessageId.FILES_DIFFER);
    }

    /** Whether a problem of the service leaves nothing to add: it does not run, its stop is blocked, or its node has left it running. */
    private static boolean isObvious(ProtectionRow service, List<ProblemRow> problems) {
        return service.has(Reason.NOT_RUNNING)
                || problems.stream()
                        .filter(problem -> problem.subject().equals(service.hierarchy()))
                        .anyMatch(problem -> is(problem, MessageId.UNPROTECTED_SINCE_STOP)
                                || (service.has(Reason.UNRELEASED)
                                        && problem.next().parts().anyMatch(service.next()::equals)));
    }

    /** Whether the verdict says all that the problem says: it quotes the problem, or has its own words for it. */
    private static boolean isRestated(ProblemRow problem, ProtectionRow service) {
        if (is(problem, MessageId.NO_FAILOVER_POSSIBLE)) {
            return service.has(Reason.NO_QUORUM) && service.next().equals(problem.next());
        }
        if (is(problem, MessageId.NO_STANDBY)) {
            return service.has(Reason.STANDBY_WITHDRAWN) && service.hierarchy().equals(problem.subject());
        }
        return service.verdict() == Verdict.NOT_PROTECTED
                && service.why().parts().anyMatch(problem.text()::equals);
    }

    /** Whether the problem is the reason of the verdict, and says more about it. */
    private static boolean isReason(ProblemRow problem, ProtectionRow service) {
        if (is(problem, MessageId.STORE_AND_PEER_NEEDED)) {
            return service.has(Reason.STANDBY_AWAY);
        }
        return (service.has(Reason.KIT) || service.has(Reason.NO_QUORUM))
                && service.standby().equals(problem.subject())
                && hasAdviceOf(problem, service);
    }

    private static boolean hasAdviceOf(ProblemRow problem, ProtectionRow service) {
        return service.next()
                .parts()
                .anyMatch(part -> part.text().equals(problem.next().text()));
    }

    /** The verdict's version of the same advice, which names the node. */
    private static Message advice(ProblemRow problem, ProtectionRow service) {
        return hasAdviceOf(problem, service) ? service.next() : problem.next();
    }

    private static boolean is(ProblemRow problem, MessageId id) {
        return problem.number().equals(id.number());
    }

    /** One sentence for services that are not protected for the same reason. */
    private static Message text(List<ProtectionRow> services, Message why) {
        var names = services.stream().map(ProtectionRow::service).toList();
        var what = names.size() == 1
                ? Message.of(MessageId.NOT_PROTECTED, names.getFirst())
                : Message.of(MessageId.SEVERAL_NOT_PROTECTED, names.size(), Names.first(names));
        return Message.of("{}: {}", what, why);
    }
}

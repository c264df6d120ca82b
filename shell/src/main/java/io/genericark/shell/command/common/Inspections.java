package io.genericark.shell.command.common;

import io.genericark.admin.AdminReply.Inspected;
import io.genericark.admin.AdminRequest.Inspect;
import io.genericark.admin.AdminRequest.InspectOn;
import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.Traceable.Trace;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.messages.Language;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Results of kit inspections, as text and exit codes. */
public final class Inspections {
    private Inspections() {}

    private record Shown(
            NodeId on, String outcome, String reason, List<String> lines, List<Finding> findings, List<Trace> traces) {}

    /** The JSON document of an inspection on this node. */
    public static String document(ClusterSnapshot snapshot, NodeId on, Inspected seen) {
        return Json.document(
                "ark.inspection/1",
                snapshot,
                "inspection",
                new Shown(on, seen.outcome(), seen.reason(), seen.lines(), seen.findings(), seen.traces()));
    }

    private record Elsewhere(NodeId on, String outcome, String reason, List<Finding> findings) {}

    private record ShownOnAll(
            NodeId on,
            String outcome,
            String reason,
            List<String> lines,
            List<Finding> findings,
            List<Trace> traces,
            List<Elsewhere> elsewhere) {}

    /** The same with the results of other nodes. */
    public static String document(
            ClusterSnapshot snapshot, NodeId on, Inspected seen, SortedMap<NodeId, Inspected> others) {
        var elsewhere = new ArrayList<Elsewhere>();
        others.forEach(
                (node, there) -> elsewhere.add(new Elsewhere(node, there.outcome(), there.reason(), there.findings())));
        return Json.document(
                "ark.inspection/1",
                snapshot,
                "inspection",
                new ShownOnAll(
                        on, seen.outcome(), seen.reason(), seen.lines(), seen.findings(), seen.traces(), elsewhere));
    }

    /** Runs an inspection of a resource on the node that answers; {@code cannot} is what a kit without this ability cannot do. */
    public static Inspected ask(Ark ark, ClusterSnapshot snapshot, Tag tag, Inspection inspection, String cannot) {
        var name = Lookup.resource(snapshot, tag).kit();
        var kit = KitCheck.find(ark.node().kitsToUse(name), name);
        KitCheck.requireAbility(kit, inspection.name(), tag, cannot);
        return ark.node().inspect(new Inspect(tag, inspection));
    }

    /** Runs an inspection of a resource on any node. Blocks until the kit has answered. */
    public static Inspected askOn(Ark ark, ClusterSnapshot snapshot, NodeId node, Tag tag, Inspection inspection)
            throws InterruptedException {
        return node.equals(snapshot.report().node())
                ? ark.node().inspect(new Inspect(tag, inspection))
                : RemoteChecks.await(ark, new InspectOn(node, RemoteChecks.newId(), tag, inspection), Inspected.class);
    }

    /** What the kit of a resource observes from the node that answers, as the text of a file. */
    public static String snapshot(Ark ark, ClusterSnapshot snapshot, Tag tag) {
        var seen = ask(ark, snapshot, tag, Inspection.SNAPSHOT, "take a snapshot");
        if (!seen.outcome().equals("OK")) {
            throw Exit.FAILED.failure(
                    "cannot take a snapshot of {}: {}, {}. Nothing was written.",
                    tag,
                    Message.dynamic(seen.outcome()),
                    Message.unstructured(seen.reason()));
        }
        return lines(seen);
    }

    /** 1 if a restore would fail, 3 if there are warnings or unknown results, else 0. */
    public static Exit exit(String outcome, List<Finding> findings) {
        if (outcome.equals("DENIED") || outcome.equals("BROKEN") || has(findings, Severity.ERROR)) {
            return Exit.FAILED;
        }
        var known = outcome.equals("OK") && !has(findings, Severity.UNKNOWN);
        return known && !has(findings, Severity.WARNING) ? Exit.OK : Exit.DEGRADED;
    }

    /** The exit code for the outcome of a check or another action. */
    public static Exit exit(String outcome) {
        return switch (outcome) {
            case "OK", "HEALTHY" -> Exit.OK;
            case "UNKNOWN", "UNANSWERED", "DRIFTED" -> Exit.DEGRADED;
            default -> Exit.FAILED;
        };
    }

    private static boolean has(List<Finding> findings, Severity severity) {
        return findings.stream().anyMatch(f -> f.severity() == severity);
    }

    public static String text(Inspected seen, Language language) {
        return text(seen.outcome(), seen, language);
    }

    /** Formats a preflight. The outcome OK says only that it ran, so the worst finding takes its place. */
    public static String textOfPreflight(Inspected seen, Language language) {
        return Stream.of(Severity.ERROR, Severity.WARNING, Severity.UNKNOWN)
                .filter(severity -> seen.outcome().equals("OK") && has(seen.findings(), severity))
                .findFirst()
                .map(worst -> text(worst.name(), seen, language))
                .orElse(text(seen, language));
    }

    private static String text(String result, Inspected seen, Language language) {
        var reason = seen.reason().isEmpty() ? "" : ", " + language.text(Message.unstructured(seen.reason()));
        return language.text(result) + reason + "\n" + lines(seen);
    }

    /** Formats a trace. The outcome OK is left out, because it says only that the paths could be traced, not that they are right. */
    public static String textOfTrace(Inspected seen, Language language) {
        return seen.outcome().equals("OK") && !seen.reason().isEmpty()
                ? language.text(seen.reason()) + "\n" + lines(seen)
                : text(seen, language);
    }

    private static String lines(Inspected seen) {
        return seen.lines().stream().map(l -> l + "\n").collect(Collectors.joining());
    }
}

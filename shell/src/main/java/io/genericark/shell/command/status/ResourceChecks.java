package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Inspected;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.admin.Sighting;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.NodeQuestions;
import io.genericark.shell.command.common.Strays;
import io.genericark.shell.render.FindingsText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** {@code ark doctor TAG}: asks the kit of one resource. */
record ResourceChecks(Ark ark, CheckedNode node, Tag tag) {
    private static final String NO_PREFLIGHT = "UNSUPPORTED";

    /**
     * Shows all nodes of the resource, unless one is named. The preflights of the others do not affect the exit code, because that of an agent
     * fails wherever its files are not mounted. A copy that runs outside of the cluster does.
     */
    Exit preflight() throws InterruptedException {
        var snapshot = ark.node().snapshot();
        var on = node.in(snapshot);
        var strays = strays(snapshot, on);
        var seen = withStray(
                on,
                strays.isEmpty()
                        ? node.inspect(ark, snapshot, tag, Inspection.PREFLIGHT, "run a preflight")
                        : node.inspect(ark, snapshot, tag, Inspection.PREFLIGHT),
                strays);
        var elsewhere = node.isGiven() ? new TreeMap<NodeId, Inspected>() : preflights(snapshot, on);
        elsewhere.replaceAll((other, found) -> withStray(other, found, strays));
        ark.print(
                () -> text(on, seen)
                        + elsewhere.entrySet().stream()
                                .map(each -> text(each.getKey(), each.getValue()))
                                .collect(Collectors.joining()),
                () -> Inspections.document(snapshot, on, seen, elsewhere),
                () -> List.of(seen.outcome()));
        return strays.isEmpty() ? Inspections.exit(seen.outcome(), seen.findings()) : Exit.FAILED;
    }

    private String text(NodeId on, Inspected seen) {
        return ark.translate("{} on {}", tag, on) + ": "
                + Inspections.textOfPreflight(seen, ark.page().language())
                + FindingsText.of(seen.findings(), ark.page());
    }

    /** Where it runs and should not. While no node owns it, a start on this node takes over what runs here. */
    private Map<NodeId, Sighting> strays(ClusterSnapshot snapshot, NodeId on) {
        Lookup.resource(snapshot, tag);
        var owner = snapshot.state().placementOf(tag).owner();
        var expected = owner == null ? on : owner;
        var found = new Strays(ark, snapshot)
                .probe(List.of(tag), (_, other) -> !other.equals(expected) && (!node.isGiven() || other.equals(on)))
                .running(tag);
        found.keySet().removeIf(other -> other.equals(expected) || (node.isGiven() && !other.equals(on)));
        return found;
    }

    private SortedMap<NodeId, Inspected> preflights(ClusterSnapshot snapshot, NodeId except) {
        var id = UUID.randomUUID().toString();
        var others = Lookup.resource(snapshot, tag).priorities().keySet().stream()
                .filter(other -> !other.equals(except))
                .toList();
        var replies = new NodeQuestions(ark)
                .ask(others.stream()
                        .filter(other -> Strays.isOnline(snapshot, other))
                        .map(other -> new AdminRequest.InspectOn(other, id, tag, Inspection.PREFLIGHT))
                        .toList());
        var found = new TreeMap<NodeId, Inspected>();
        for (var other : others) {
            var reply = replies.get(other);
            var why = reply instanceof AdminReply.Failed(var _, Message text) ? text : Message.of("it is not online");
            found.put(
                    other,
                    reply instanceof Inspected seen
                            ? seen
                            : new Inspected("UNKNOWN", why.text(), List.of(), List.of()));
        }
        return found;
    }

    private Inspected withStray(NodeId on, Inspected seen, Map<NodeId, Sighting> strays) {
        var stray = strays.get(on);
        if (stray == null) {
            return seen;
        }
        var findings = new ArrayList<>(seen.findings());
        findings.addFirst(new Finding(
                Severity.ERROR,
                Message.of("{} runs outside of the cluster", tag).text(),
                stray.detail().text(),
                stray.stop().text()));
        return seen.outcome().equals(NO_PREFLIGHT)
                ? new Inspected("OK", "", List.of(), findings)
                : new Inspected(seen.outcome(), seen.reason(), seen.lines(), findings);
    }

    Exit plan() throws InterruptedException {
        var snapshot = ark.node().snapshot();
        var on = node.in(snapshot);
        var seen = node.inspect(ark, snapshot, tag, Inspection.PLAN, "plan");
        ark.print(
                () -> ark.translate("{} on {}", tag, on) + ": "
                        + Inspections.text(seen, ark.page().language())
                        + (seen.outcome().equals("OK") && seen.lines().isEmpty()
                                ? ark.translate("nothing would change") + "\n"
                                : ""),
                () -> Inspections.document(snapshot, on, seen),
                seen::lines);
        if (!seen.outcome().equals("OK")) {
            return Exit.FAILED;
        }
        return seen.lines().isEmpty() ? Exit.OK : Exit.HAS_CHANGES;
    }
}

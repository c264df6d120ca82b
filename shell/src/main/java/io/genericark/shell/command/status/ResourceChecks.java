package io.genericark.shell.command.status;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.render.FindingsText;
import io.genericark.shell.session.Exit;
import java.util.List;

/** {@code ark doctor TAG}: asks the kit of one resource on one node. */
record ResourceChecks(Ark ark, CheckedNode node, Tag tag) {
    Exit preflight() throws InterruptedException {
        var snapshot = ark.node().snapshot();
        var on = node.in(snapshot);
        var seen = node.inspect(ark, snapshot, tag, Inspection.PREFLIGHT, "run a preflight");
        ark.print(
                () -> ark.say("{} on {}", tag, on) + ": "
                        + Inspections.textOfPreflight(seen, ark.page().language())
                        + FindingsText.of(seen.findings(), ark.page()),
                () -> Inspections.document(snapshot, on, seen),
                () -> List.of(seen.outcome()));
        return Inspections.exit(seen.outcome(), seen.findings());
    }

    Exit plan() throws InterruptedException {
        var snapshot = ark.node().snapshot();
        var on = node.in(snapshot);
        var seen = node.inspect(ark, snapshot, tag, Inspection.PLAN, "plan");
        ark.print(
                () -> ark.say("{} on {}", tag, on) + ": "
                        + Inspections.text(seen, ark.page().language())
                        + (seen.outcome().equals("OK") && seen.lines().isEmpty()
                                ? ark.say("nothing would change") + "\n"
                                : ""),
                () -> Inspections.document(snapshot, on, seen),
                seen::lines);
        if (!seen.outcome().equals("OK")) {
            return Exit.FAILED;
        }
        return seen.lines().isEmpty() ? Exit.OK : Exit.HAS_CHANGES;
    }
}

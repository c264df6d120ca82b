package io.genericark.shell.command.common;

import io.genericark.admin.AdminRequest.Inspection;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;

/**
 * Warns of the processes, containers and mounts that a plan would take a file system from, although they are no resources. The preflight
 * of the kit lists them on the owner, as findings that are ok. Their subject is the directory, or the systemd service of the process.
 */
record DiskHolders(Ark ark) {
    private static final String KIT = "filesystem";
    private static final String SERVICE = ".service";

    /** Blocks until each owner has answered. A missing answer is only a warning. */
    void warn(ClusterSnapshot snapshot, List<Command> commands) {
        var before = snapshot.state();
        var dryRun = new DryRun(before, snapshot.nowMillis());
        commands.forEach(dryRun::submit);
        var after = dryRun.carryOut().state();
        for (var resource : before.resources().values()) {
            var tag = resource.tag();
            var owner = before.placementOf(tag).owner();
            if (owner != null
                    && KitCompatibility.baseName(resource.kit()).equals(KIT)
                    && isInService(before, tag, owner)
                    && !isInService(after, tag, owner)) {
                warn(snapshot, tag, owner);
            }
        }
    }

    private static boolean isInService(ClusterState state, Tag tag, NodeId node) {
        return node.equals(state.placementOf(tag).owner())
                && state.statusOf(tag, node).state().inService();
    }

    private void warn(ClusterSnapshot snapshot, Tag tag, NodeId owner) {
        String why;
        try {
            var seen = Inspections.askOn(ark, snapshot, owner, tag, Inspection.PREFLIGHT);
            if (seen.outcome().equals("OK")) {
                seen.findings().stream()
                        .filter(finding -> isHolder(snapshot.state(), finding))
                        .forEach(holder -> ark.printErr(
                                "warning: {} on {}: {}: {}",
                                tag,
                                owner,
                                holder.what(),
                                Message.unstructured(holder.why())));
                return;
            }
            why = seen.reason();
        } catch (CommandFailure e) {
            why = String.valueOf(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Exit.FAILED.failure("nothing was done");
        }
        ark.printErr("warning: it is unknown what else uses {} on {}: {}", tag, owner, Message.unstructured(why));
    }

    private static boolean isHolder(ClusterState state, Finding finding) {
        var subject = finding.what();
        return finding.severity() == Severity.OK
                && (subject.startsWith("/") || (subject.endsWith(SERVICE) && !isResource(state, subject)));
    }

    private static boolean isResource(ClusterState state, String unit) {
        var kit = "systemd:" + unit;
        return state.resources().values().stream()
                .anyMatch(resource -> kit.equals(resource.kit()) || kit.equals(resource.kit() + SERVICE));
    }
}

package io.genericark.shell.ui;

import io.genericark.admin.Permission;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.core.Tag;
import io.genericark.messages.Language;
import io.genericark.shell.dryrun.Step;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/** The command line, so that the page decides, refuses and is audited exactly as the shell. Every failure is a {@code CommandFailure}. */
public interface Commands {
    /** Who asks for a change, and in which language. */
    record Asker(NodeAccess node, Permission permission, Language language) {}

    /**
     * What a change would do.
     *
     * @param id differs when the commands, their steps or the definition of the hierarchy do
     * @param commands as they are typed, but without passwords
     */
    record Plan(String id, List<String> commands, List<Step> steps, List<String> warnings) {}

    /** Changes nothing. Fails if any command of the change would be refused. */
    Plan plan(Asker asker, Change change);

    /** Runs the commands and waits for their results, unless the plan has changed; returns what they have printed. */
    String apply(Asker asker, Change change, String planId);

    /** The form that creates a resource of this kit. */
    Form form(NodeAccess node, String kit);

    Form form(NodeAccess node, Tag tag);

    /** The value of a parameter, or a placeholder if it is a password. */
    String shown(String parameter, String value);

    /** The present paths of packets to the VIPs of a resource in service; empty if its kit keeps no topology. */
    Optional<List<ReachabilityCheck>> walks(NodeAccess node, ClusterSnapshot snapshot, Tag tag);
}

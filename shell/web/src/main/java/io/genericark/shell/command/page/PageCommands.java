package io.genericark.shell.command.page;

import io.genericark.admin.AdminReply;
import io.genericark.aws.vip.walk.ReachabilityCheck;
import io.genericark.core.Tag;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.KitCheck;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.syntax.ShownValues;
import io.genericark.shell.command.vip.VipOptions;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.ui.Change;
import io.genericark.shell.ui.Commands;
import io.genericark.shell.ui.Form;
import io.genericark.shell.view.ClusterSnapshot;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;
import java.util.Optional;

/** The commands of ark for the page in the browser. Thread-safe. */
public final class PageCommands implements Commands {
    @Override
    public Plan plan(Asker asker, Change change) {
        return new ChangeRunner(ArkCommandLine::execute, asker).plan(change);
    }

    @Override
    public String apply(Asker asker, Change change, String planId) {
        return new ChangeRunner(ArkCommandLine::execute, asker).apply(change, planId);
    }

    @Override
    public Form form(NodeAccess node, String kit) {
        return ResourceForms.empty(kit(node, kit));
    }

    @Override
    public Form form(NodeAccess node, Tag tag) {
        var snapshot = node.bareSnapshot();
        var resource = Lookup.resource(snapshot, tag);
        return ResourceForms.filled(kit(node, resource.kit()), snapshot.state(), resource);
    }

    private static AdminReply.Kit kit(NodeAccess node, String name) {
        return KitCheck.find(node.kitsToUse(name), name);
    }

    @Override
    public String shown(String parameter, String value) {
        return new ShownValues().value(parameter, value);
    }

    @Override
    public Optional<List<ReachabilityCheck>> walks(NodeAccess node, ClusterSnapshot snapshot, Tag tag) {
        var unread = new PrintWriter(Writer.nullWriter());
        return VipOptions.presentWalks(new Ark(Console.plain(unread, unread, Time.SYSTEM), node), snapshot, tag);
    }
}

package io.genericark.shell.command.status;

import io.genericark.admin.AdminClient;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.StatusRenderer;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Language;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.view.StatusView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * {@code ark status} without options, rendered by the node: a new JVM spends most of that command on starting picocli and Jackson's mapper.
 * {@link #print} runs in the client, {@link #render} in the node.
 */
public final class QuickStatus implements StatusRenderer {
    /** The heap of a node is small, so the client renders larger tables. */
    private static final int MOST_RESOURCES = 200;

    /** Returns the exit code; empty if nothing was printed. Then {@link StatusCommand} has to run, which also explains any failure. */
    public static OptionalInt print(Console console, Map<String, String> environment) {
        var rendered = ask(Ark.socketOf(environment), console.page().in(Language.of(environment)));
        if (rendered.isEmpty()) {
            return OptionalInt.empty();
        }
        console.out().print(rendered.get().text());
        console.out().flush();
        return OptionalInt.of(rendered.get().exitCode());
    }

    private static Optional<AdminReply.Rendered> ask(Path socket, Page page) {
        try (var client = AdminClient.connect(socket)) {
            return client.status(new AdminRequest.Status(
                    page.width(),
                    page.paint().name(),
                    page.branches().name(),
                    page.language().name()));
        } catch (IOException explainedByStatusCommand) {
            return Optional.empty();
        }
    }

    @Override
    public AdminReply render(AdminRequest.Status request, Function<AdminRequest, AdminReply> node) {
        var page = new Page(
                request.width(),
                Paint.valueOf(request.paint()),
                Branches.valueOf(request.branches()),
                Language.valueOf(request.language()));
        var access = new NodeAccess(node::apply, Time.SYSTEM);
        var snapshot = access.snapshot();
        if (snapshot.state().resources().size() > MOST_RESOURCES) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED, "a node renders at most " + MOST_RESOURCES + " resources");
        }
        try {
            var status = StatusView.of(snapshot.withChecks(access.checksElsewhere(snapshot)));
            return new AdminReply.Rendered(
                    new StatusText(status, page).text(),
                    StatusCommand.exit(status).code());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, "the node is stopping");
        }
    }
}

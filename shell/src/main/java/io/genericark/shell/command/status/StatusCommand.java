package io.genericark.shell.command.status;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.PlacesText;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ProtectionRow;
import io.genericark.shell.view.StatusView;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "status",
        description =
                "Shows quorum, nodes, resources, their protection, and problems. Exit code 3 if there are problems.")
public final class StatusCommand extends Subcommand implements Callable<Integer> {
    /** The order of the rows. */
    enum By {
        NODE,
        RESOURCE
    }

    @Parameters(
            paramLabel = "TAG",
            arity = "0..1",
            completionCandidates = TagNames.class,
            description = "leave out the other services and their problems")
    private @Nullable Tag tag;

    @Option(
            names = {"-w", "--watch"},
            arity = "0..1",
            fallbackValue = "2s",
            paramLabel = "TIME",
            description = "refresh until Ctrl-C; default: every 2s")
    private @Nullable Duration every;

    @Option(names = "--by", paramLabel = "WHAT", description = "node or resource: all states on all nodes")
    private @Nullable By by;

    @Option(names = "--nagios", description = "print one line, with the exit codes of a monitoring plugin: 0, 1, 2, 3")
    private boolean nagios;

    @Option(
            names = "--unprotected-after",
            paramLabel = "TIME",
            description =
                    "also exit with 3, or warn with --nagios, if a service has not been protected for this long; 0s: at once")
    private @Nullable Duration unprotectedAfter;

    @Override
    public Integer call() throws InterruptedException {
        if (nagios) {
            return new Nagios(ark()).call(() -> view(snapshot()), this::overdue);
        }
        while (every != null) {
            show(page().clear());
            if (ark().console().out().checkError()) {
                return Exit.OK.code();
            }
            ark().console().time().pause(every.toMillis());
        }
        return show("").code();
    }

    private Exit show(String before) throws InterruptedException {
        ClusterSnapshot snapshot;
        try {
            snapshot = snapshot();
        } catch (CommandFailure unreachable) {
            if (every == null) {
                throw unreachable;
            }
            ark().console().out().print(before);
            printErr("ark: {}", unreachable.message());
            return unreachable.exit();
        }
        var whole = StatusView.of(snapshot.withChecks(ark().node().checksElsewhere(snapshot)));
        var status = chosen(snapshot, whole);
        var page = every == null ? page() : page().live();
        print(
                () -> before + page.fitted(text(snapshot, status, page)),
                // programs have always found the notes of every service here
                () -> Json.document("ark.status/1", status.withNotes(whole.notes())),
                () -> List.of(status.health().name().toLowerCase(Locale.ROOT).replace('_', '-')));
        return overdue(status).isEmpty() ? exit(status) : Exit.DEGRADED;
    }

    /** The services that have been without protection for longer than the user accepts. */
    private List<ProtectionRow> overdue(StatusView status) {
        var accepted = unprotectedAfter;
        return accepted == null
                ? List.of()
                : status.protection().stream()
                        .filter(row -> row.isUnprotectedFor(accepted))
                        .toList();
    }

    private StatusView view(ClusterSnapshot snapshot) {
        return chosen(
                snapshot, unprotectedAfter == null ? StatusView.withoutProtection(snapshot) : StatusView.of(snapshot));
    }

    private StatusView chosen(ClusterSnapshot snapshot, StatusView status) {
        return tag == null ? status : status.only(Lookup.service(snapshot, tag));
    }

    static Exit exit(StatusView status) {
        return status.health() == StatusView.Health.OK ? Exit.OK : Exit.DEGRADED;
    }

    private String text(ClusterSnapshot snapshot, StatusView status, Page page) {
        var text = new StatusText(status, page);
        if (by == null) {
            return text.text();
        }
        var places = new PlacesText(
                snapshot,
                page,
                status.resources().stream().map(row -> new Tag(row.tag())).toList());
        return text.heading() + "\n"
                + switch (by) {
                    case NODE -> places.byNode();
                    case RESOURCE -> places.byResource();
                };
    }
}

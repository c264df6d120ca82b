package io.genericark.shell.command.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.TypedTime;
import io.genericark.shell.render.EventText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "events", description = "Shows cluster events, each with its reason.")
final class EventsCommand extends Subcommand implements Callable<Integer> {
    private record One(ClusterEvent event) {}

    @Parameters(
            paramLabel = "TAG",
            arity = "0..1",
            completionCandidates = TagNames.class,
            description = "the same as --tag")
    private @Nullable Tag argument;

    @Option(
            names = {"-f", "--follow"},
            description = "keep showing new events until Ctrl-C")
    private boolean follow;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "only events since then: 2h, 09:00, yesterday or 2027-01-31")
    private @Nullable TypedTime since;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            completionCandidates = TagNames.class,
            description = "only events of this resource and its service")
    private @Nullable Tag tag;

    @Override
    public Integer call() {
        refuseArgumentsOfParent();
        tag = Subject.once(argument, tag);
        var snapshot = snapshot();
        var wanted = wanted(snapshot);
        var kept = snapshot.state().events().stream().filter(wanted).toList();
        if (follow) {
            follow(snapshot, wanted);
            return Exit.OK.code();
        }
        var text = text();
        print(
                () -> banner(snapshot) + kept.stream().map(text::line).collect(Collectors.joining()),
                () -> Json.document("ark.events/1", snapshot, "events", kept),
                List::of);
        return Exit.OK.code();
    }

    private void follow(ClusterSnapshot snapshot, Predicate<ClusterEvent> wanted) {
        if (!snapshot.hasQuorum()) {
            printErr(banner(snapshot).stripTrailing());
        }
        var text = text();
        ark().node().watch(0, reply -> {
            var event = reply.event();
            if (wanted.test(event)) {
                print(() -> text.line(event), () -> Json.document("ark.event/1", new One(event)), List::of);
            }
            return !ark().console().out().checkError();
        });
    }

    private EventText text() {
        return new EventText(page(), zone());
    }

    private Predicate<ClusterEvent> wanted(ClusterSnapshot snapshot) {
        var from = since == null ? Long.MIN_VALUE : since.sinceMillis(snapshot.nowMillis(), zone());
        Predicate<ClusterEvent> young = e -> e.atMillis() >= from;
        if (tag == null) {
            return young;
        }
        var service = Lookup.service(snapshot, tag);
        return young.and(e -> service.isMeantBy(e.subject()));
    }
}

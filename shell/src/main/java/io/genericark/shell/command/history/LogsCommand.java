package io.genericark.shell.command.history;

import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Lookup;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.NodeNames;
import io.genericark.shell.command.completion.TagAndNodeNames;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.command.syntax.TypedTime;
import io.genericark.shell.render.LogText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeLogReader;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.LoggedLine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "logs",
        description = {
            "Shows the logs of all nodes, in order of time.",
            "With a tag, it also shows what the daemon of that resource has printed.",
            "Exit code 3 if a node did not answer; the others are shown."
        })
public final class LogsCommand extends Subcommand implements Callable<Integer> {
    private static final int SHOWN = 100;
    private static final int MOST = 10_000;
    private static final long ASK_EVERY_MILLIS = 1_000;

    @Parameters(
            paramLabel = "TAG|NODE",
            arity = "0..1",
            completionCandidates = TagAndNodeNames.class,
            description = "the same as --tag or --node")
    private @Nullable Tag argument;

    @Option(
            names = {"-f", "--follow"},
            description = "keep showing new lines until Ctrl-C")
    private boolean follow;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            completionCandidates = NodeNames.class,
            description = "only the log of this node")
    private @Nullable NodeId node;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            description = "only lines since then: 2h, 09:00, yesterday or 2027-01-31")
    private @Nullable TypedTime since;

    @Option(
            names = "--level",
            paramLabel = "LEVEL",
            description = "only lines of this level or a more severe one: error, warn, info, debug or trace")
    private Level level = Level.TRACE;

    @Option(
            names = "--tag",
            paramLabel = "TAG",
            completionCandidates = TagNames.class,
            description = "only lines that name this resource or another of its service")
    private @Nullable Tag tag;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "NUMBER",
            description = "how many at most; default: " + SHOWN + ", with --since " + MOST)
    private @Nullable Integer count;

    @Override
    public Integer call() throws InterruptedException {
        var most = count == null ? (since == null ? SHOWN : MOST) : count;
        if (most < 1 || most > MOST) {
            throw Exit.USAGE.failure("--count must be from 1 to {}, not {}", MOST, most);
        }
        var snapshot = snapshot();
        var subject = new Subject(tag, node).with(argument, snapshot);
        tag = subject.tag();
        node = subject.node();
        var from = since == null ? 0 : since.sinceMillis(snapshot.nowMillis(), zone());
        var reader = new NodeLogReader(ark().node(), from, level, Objects.toString(tag, ""));
        var found = EachNode.ask(nodes(snapshot), each -> reader.latest(each, most));
        var once = LoggedLine.eventsOnce();
        var lines = LoggedLine.merged(found.answers(), NodeLogReader.Part::lines).stream()
                .filter(once)
                .toList();
        if (lines.isEmpty() && argument != null && argument.equals(tag)) {
            Lookup.service(snapshot, argument); // a deleted resource is found by its lines
        }
        var text = text(snapshot);
        lines.subList(Math.max(0, lines.size() - most), lines.size()).forEach(line -> print(line, text));
        if (node != null && found.missing().containsKey(node)) {
            throw Objects.requireNonNull(found.missing().get(node));
        }
        found.missing().forEach((each, why) -> printErr("note: no log of {}: {}", each, why.message()));
        if (since != null
                && (lines.size() > most
                        || found.answers().values().stream()
                                .anyMatch(part -> part.lines().size() >= most))) {
            printErr(
                    "note: these are only the latest {} lines of that time. Next: choose with --level, --tag or --node",
                    most);
        }
        if (follow) {
            follow(reader, found, once);
        }
        return (found.missing().isEmpty() ? Exit.OK : Exit.DEGRADED).code();
    }

    /** The nodes of the cluster; this one also while it is in none. */
    private SortedSet<NodeId> nodes(ClusterSnapshot snapshot) {
        if (node != null) {
            return new TreeSet<>(List.of(Lookup.node(snapshot, node).id()));
        }
        var all = new TreeSet<>(snapshot.state().nodes().keySet());
        all.add(snapshot.report().node());
        return all;
    }

    private LogText text(ClusterSnapshot snapshot) {
        var width = nodes(snapshot).stream()
                .mapToInt(each -> each.value().length())
                .max()
                .orElse(1);
        return new LogText(page(), zone(), width);
    }

    private void print(LoggedLine line, LogText text) {
        print(() -> text.line(line), () -> Json.document("ark.log/1", line), List::of);
    }

    /** Says once that a node does not answer, and goes on; also when the one on this machine restarts. */
    private void follow(NodeLogReader reader, EachNode<NodeLogReader.Part> first, Predicate<LoggedLine> once)
            throws InterruptedException {
        var last = new HashMap<NodeId, NodeLogReader.Position>();
        var silent = new TreeSet<>(first.missing().keySet());
        remember(last, first.answers());
        var snapshot = snapshot();
        while (!ark().console().out().checkError()) {
            ark().console().time().pause(ASK_EVERY_MILLIS);
            var next = EachNode.ask(
                    nodes(snapshot),
                    each -> last.containsKey(each)
                            ? reader.after(each, last.getOrDefault(each, NodeLogReader.Position.START), MOST)
                            : reader.latest(each, SHOWN));
            var text = text(snapshot);
            LoggedLine.merged(next.answers(), NodeLogReader.Part::lines).stream()
                    .filter(once)
                    .forEach(line -> print(line, text));
            remember(last, next.answers());
            next.missing().forEach((each, why) -> {
                if (silent.add(each)) {
                    printErr("note: no log of {} for now: {}", each, Message.of(why));
                }
            });
            silent.removeAll(next.answers().keySet());
            snapshot = newest(snapshot);
        }
    }

    private static void remember(Map<NodeId, NodeLogReader.Position> last, Map<NodeId, NodeLogReader.Part> answers) {
        answers.forEach((each, part) -> last.put(each, part.last()));
    }

    /** A fresh snapshot, because nodes may have joined; the given one while the local node restarts. */
    private ClusterSnapshot newest(ClusterSnapshot snapshot) {
        try {
            return snapshot();
        } catch (CommandFailure restarting) {
            return snapshot;
        }
    }
}

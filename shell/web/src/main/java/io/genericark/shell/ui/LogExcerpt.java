package io.genericark.shell.ui;

import io.genericark.core.Message;
import io.genericark.logging.LogLine;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.NodeLogReader;
import io.genericark.shell.view.LoggedLine;
import java.util.List;
import java.util.TreeSet;
import org.slf4j.event.Level;

/**
 * The latest lines of the nodes' logs, as {@code ark logs} shows them.
 *
 * @param missing one note for each node that did not answer
 */
record LogExcerpt(List<LoggedLine> lines, List<Message> missing) {
    private static final int LINES = 300;

    /** For a resource, a node answers with the lines of its whole service, and this many of them are searched. */
    private static final int SEARCHED = 1_000;

    /**
     * Blocks until all nodes have answered, or the access gives up.
     *
     * @param node empty for all
     * @param tag only the lines that name this resource, and the output of its daemon; empty for all
     */
    static LogExcerpt read(NodeAccess access, String node, Level level, String tag) throws InterruptedException {
        var snapshot = access.bareSnapshot();
        var nodes = new TreeSet<>(snapshot.state().nodes().keySet());
        nodes.add(snapshot.report().node());
        nodes.removeIf(each -> !node.isEmpty() && !each.value().equals(node));
        var reader = new NodeLogReader(access, 0, level, tag);
        var found = EachNode.ask(nodes, each -> reader.latest(each, tag.isEmpty() ? LINES : SEARCHED));
        var lines = LoggedLine.merged(found.answers(), NodeLogReader.Part::lines).stream()
                .filter(line -> tag.isEmpty() || line.source().equals(tag) || LogLine.mentions(line.text(), tag))
                .filter(LoggedLine.eventsOnce())
                .toList();
        return new LogExcerpt(
                lines.subList(Math.max(0, lines.size() - LINES), lines.size()),
                found.missing().entrySet().stream()
                        .map(each -> Message.of(
                                "note: no log of {}: {}",
                                each.getKey(),
                                each.getValue().message()))
                        .toList());
    }
}

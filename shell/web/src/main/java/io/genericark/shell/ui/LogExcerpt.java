package io.genericark.shell.ui;

import io.genericark.core.Message;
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

    /**
     * Blocks until all nodes have answered, or the access gives up.
     *
     * @param node empty for all
     * @param tag empty for all
     */
    static LogExcerpt read(NodeAccess access, String node, Level level, String tag) throws InterruptedException {
        var snapshot = access.bareSnapshot();
        var nodes = new TreeSet<>(snapshot.state().nodes().keySet());
        nodes.add(snapshot.report().node());
        nodes.removeIf(each -> !node.isEmpty() && !each.value().equals(node));
        var reader = new NodeLogReader(access, 0, level, tag);
        var found = EachNode.ask(nodes, each -> reader.latest(each, LINES));
        var lines = LoggedLine.merged(found.answers(), NodeLogReader.Part::lines).stream()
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

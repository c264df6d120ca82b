package io.genericark.shell.session;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.logging.LogLine;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.event.Level;

/**
 * Reads the logs of nodes through the one on this machine.
 *
 * @param level only lines of this level, or of a more severe one
 * @param tag only lines about this resource and its hierarchy, and what its daemon has printed; empty for all lines of the log
 */
public record NodeLogReader(NodeAccess access, long sinceMillis, Level level, String tag) {
    /** The numbers of the newest lines of a node, whether they were wanted or not: in its log, and in the output of the daemon. */
    public record Position(long log, long output) {
        public static final Position START = new Position(0, 0);
    }

    /** @param lines those of the log, and then those of the daemon */
    public record Part(List<LogLine> lines, Position last) {
        public Part {
            lines = List.copyOf(lines);
        }
    }

    /** One answer with the latest lines before a number. */
    private interface Source {
        AdminReply.LogLines ask(long before, int count);
    }

    /** The latest lines of a node, at most this many of its log and of the daemon each; fails when the node does not answer. */
    public Part latest(NodeId node, int count) {
        return after(node, Position.START, count);
    }

    /** As {@link #latest}, for the lines since this position. */
    public Part after(NodeId node, Position known, int count) {
        var lines = new ArrayList<LogLine>();
        long log = collect(
                (before, most) -> access.ofNode(
                        new AdminRequest.Logs(node, known.log(), before, sinceMillis, level, tag, most),
                        AdminReply.LogLines.class),
                count,
                lines);
        long output = tag.isEmpty() || level.toInt() > Level.INFO.toInt()
                ? 0
                : collect(
                        (before, most) -> output(new AdminRequest.DaemonOutput(
                                node, new Tag(tag), known.output(), before, sinceMillis, most)),
                        count,
                        lines);
        return new Part(lines, new Position(Math.max(known.log(), log), Math.max(known.output(), output)));
    }

    /** Adds lines in as many answers as that takes, and returns the number of the newest. */
    private static long collect(Source source, int count, List<LogLine> all) {
        var found = source.ask(Long.MAX_VALUE, count);
        long last = found.last();
        var lines = new ArrayList<>(found.lines());
        while (lines.size() < count && found.hasEarlier() && !found.lines().isEmpty()) {
            found = source.ask(lines.getFirst().number(), count - lines.size());
            lines.addAll(0, found.lines());
        }
        all.addAll(lines);
        return last;
    }

    /** A node that has just shown its log, and does not serve this request, runs 0.7.0. It has the lines of its daemons in that log. */
    private AdminReply.LogLines output(AdminRequest.DaemonOutput asked) {
        return switch (access.forward(asked)) {
            case AdminReply.LogLines found -> found;
            case AdminReply.Failed(Failure failure, Message text)
            when failure != Failure.UNAVAILABLE && failure != Failure.BAD_REQUEST ->
                throw Exit.UNREACHABLE.failure(text);
            default -> new AdminReply.LogLines(List.of(), false, 0);
        };
    }
}

package io.genericark.shell.render;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.NodeRow;
import java.util.Locale;

/** One node in full, as {@code name value} lines. */
public final class NodeText {
    private static final int NAME_COLUMNS = 14;

    private final Page layout;
    private final StringBuilder text = new StringBuilder();

    private NodeText(Page layout) {
        this.layout = layout;
    }

    public static String of(ClusterSnapshot snapshot, NodeRow node, Page layout) {
        var page = new NodeText(layout);
        page.line("node", node.node());
        page.line("state", layout.translate(word(node, layout)) + (snapshot.hasQuorum() ? "" : "?"));
        page.line("role", layout.translate(node.role()));
        page.line("mode", layout.translate(word(node.mode())));
        if (!node.site().isEmpty()) {
            page.line("site", node.site());
        }
        page.line("presence", layout.translate(node.presence()));
        page.line("incarnation", node.incarnation());
        page.line("version", node.version().isEmpty() ? "-" : node.version());
        page.line("suspected by", node.suspectedBy().isEmpty() ? "-" : String.join(" ", node.suspectedBy()));
        page.line("in service", node.serving().isEmpty() ? "-" : String.join(" ", node.serving()));
        if (snapshot.report().node().value().equals(node.node())) {
            page.own(snapshot);
        } else {
            page.line("last heard", DurationText.ago(node.heardMillisAgo()));
            page.line("paths", Message.of("{} of {} work", node.pathsUp(), node.paths()));
            page.line(
                    "round trip",
                    node.roundTripMillis() < 0 ? "?" : String.format(Locale.ROOT, "%.1f ms", node.roundTripMillis()));
        }
        return page.text.toString();
    }

    private void own(ClusterSnapshot snapshot) {
        var report = snapshot.report();
        var renewals = report.renewals();
        line("lease", lease(report.leaseLeftMillis()));
        var late = renewals.lapses() == 0
                ? Message.of("never too late")
                : Message.of("too late {} times", renewals.lapses());
        line(
                "renewed",
                Message.of("{} times, longest gap {} ms, {}", renewals.count(), renewals.longestGapMillis(), late));
        line(
                "acts",
                layout.translate(report.grip().toLowerCase(Locale.ROOT).replace('_', ' '))
                        + (report.gripReason().isEmpty() ? "" : ": " + layout.relay(report.gripReason())));
        line("guard", layout.language().ownText(report.guard()));
        line("kit-host", layout.language().ownText(report.kitHost()));
    }

    static Message lease(long leftMillis) {
        return leftMillis < 0 ? Message.of("none") : Message.of("valid, {} ms left", leftMillis);
    }

    private void line(String name, Object value) {
        text.append(layout.label(Message.dynamic(name), NAME_COLUMNS))
                .append(layout.translate("{}", value))
                .append(System.lineSeparator());
    }

    /** A state or a mode for people. JSON and metrics call a drained node {@code standby}. */
    static String word(String state) {
        return state.equals("standby") ? "drained" : state;
    }

    /** In a pipe, a hiccup changes no word that scripts read. */
    static String word(NodeRow node, Page page) {
        return word(page.isTerminal() ? node.shownState() : node.state());
    }
}

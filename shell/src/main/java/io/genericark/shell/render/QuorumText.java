package io.genericark.shell.render;

import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.shell.view.QuorumView;

/** Quorum as text. */
public final class QuorumText {
    private QuorumText() {}

    public static String of(NodeId node, QuorumView quorum, Page page) {
        var consensus = quorum.consensus();
        var leader = consensus.leader() + (quorum.isReached() ? "" : "?");
        var written = consensus.diskWrittenMillisAgo();
        return page.translate(
                        "quorum     {}: {} reaches {} of {} voters, {} are needed\n",
                        Message.dynamic(quorum.quorum()),
                        node,
                        quorum.reached(),
                        quorum.voters(),
                        quorum.needed())
                + page.translate(
                        "not heard  {}\n", quorum.unheard().isEmpty() ? "-" : String.join(" ", quorum.unheard()))
                + page.translate("lease      {}\n", NodeText.lease(quorum.leaseLeftMillis()))
                + page.translate(
                        "consensus  {}, leader {}, term {}, applied {} of {}\n",
                        Message.dynamic(consensus.role()),
                        consensus.leader().isEmpty() ? page.translate("unknown") : leader,
                        consensus.term(),
                        consensus.applied(),
                        consensus.committed())
                + page.translate(
                        "disk       {}\n",
                        written < 0
                                ? Message.of("not tested yet")
                                : Message.of("written {}", DurationText.ago(written)));
    }
}

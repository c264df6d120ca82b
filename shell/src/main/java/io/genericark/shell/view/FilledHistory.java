package io.genericark.shell.view;

import io.genericark.admin.AdminReply.History;
import io.genericark.core.history.HistoryGap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Fills the gaps in one node's history from other nodes. A node that was down lacks the very failover that its loss has caused. Pure. */
public final class FilledHistory {

    private FilledHistory() {}

    /** @param ofOthers what the other nodes that answer have recorded in the time of a gap */
    public static History of(History own, Map<HistoryGap, Collection<History>> ofOthers) {
        var operations = new ArrayList<>(own.operations());
        var left = new ArrayList<HistoryGap>();
        for (var gap : own.gaps()) {
            var whole = gap.untilMillis() == 0
                    ? null
                    : ofOthers.getOrDefault(gap, List.of()).stream()
                            .filter(other -> covers(other, gap))
                            .findFirst()
                            .orElse(null);
            if (whole == null) {
                left.add(gap);
            } else {
                // what the node has pieced together after its gap has other ids and times
                operations.removeIf(each -> each.overlaps(gap.fromMillis(), gap.untilMillis()));
                operations.addAll(whole.operations());
            }
        }
        return new History(operations, left);
    }

    private static boolean covers(History other, HistoryGap gap) {
        return other.gaps().stream()
                .allMatch(theirs -> theirs.fromMillis() > gap.untilMillis()
                        || (theirs.untilMillis() != 0 && theirs.untilMillis() < gap.fromMillis()));
    }
}

package io.genericark.shell.session;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ProtectionRow;
import io.genericark.shell.view.ProtectionView;
import io.genericark.shell.view.StandbyTrials;
import java.util.Map;
import java.util.Optional;

/** Reads the protection of one service, with the evidence that only the history and the standby have. Blocks for a short time. */
public record ProtectionReader(NodeAccess node) {
    /** Enough to reach past the failed starts and the changes since the service last ran there. */
    private static final int OPERATIONS = 50;

    /** Empty if the service of this resource should not run. */
    public Optional<ProtectionView> read(ClusterSnapshot snapshot, Tag tag) throws InterruptedException {
        var hierarchy = Hierarchies.of(snapshot.state(), tag);
        var found = ProtectionRow.of(snapshot, hierarchy);
        if (found.isEmpty() || found.get().standby().isEmpty()) {
            return found.map(ProtectionView::of);
        }
        return Optional.of(ProtectionView.of(snapshot, hierarchy, found.get(), trials(snapshot, found.get())));
    }

    private StandbyTrials trials(ClusterSnapshot snapshot, ProtectionRow service) throws InterruptedException {
        var standby = new NodeId(service.standby());
        // the standby answers while this node searches its history
        var rehearsals = node.askAhead(snapshot, new AdminRequest.Rehearsals(standby), AdminReply.Rehearsed.class);
        var passed = node.askAhead(snapshot, new AdminRequest.PassedPreflights(standby), AdminReply.Preflighted.class);
        var history = node.history(new AdminRequest.Operations(service.service(), service.standby(), 0, OPERATIONS));
        var rehearsed = rehearsals.answer().map(AdminReply.Rehearsed::resources);
        var preflights = passed.answer().filter(_ -> rehearsed.isPresent());
        return new StandbyTrials(
                history.operations(),
                rehearsed,
                preflights.<Map<Tag, Long>>map(AdminReply.Preflighted::atMillis).orElse(Map.of()));
    }
}

package io.genericark.shell.command.cluster;

import io.genericark.core.Message;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.QuorumText;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.QuorumView;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

@Command(name = "quorum", description = "Shows voters, lease and consensus. Exit code 3 without quorum.")
final class QuorumCommand extends Subcommand implements Callable<Integer> {
    @Override
    public Integer call() {
        var snapshot = snapshot();
        var quorum = QuorumView.of(snapshot);
        var next = QuorumView.removal(snapshot)
                .map(removal -> translate(removal.message()) + "\n")
                .orElseGet(() -> next(quorum));
        print(
                () -> banner(snapshot) + QuorumText.of(snapshot.report().node(), quorum, page()) + next,
                () -> Json.document("ark.quorum/1", snapshot, "voting", quorum),
                () -> List.of(quorum.quorum()));
        return quorum.isReached() ? Exit.OK.code() : Exit.DEGRADED.code();
    }

    private String next(QuorumView quorum) {
        return quorum.isReached() || quorum.voters() == 0
                ? ""
                : translate(quorum.withLastResort(
                                Message.of("Next: start the other nodes, or repair the network or the store")))
                        + "\n";
    }
}

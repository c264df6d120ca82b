package io.genericark.shell.interactive;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.Map;

/** {@code ark(CLUSTER@NODE)>}, with the current state of the cluster. */
final class Prompt {
    private final Console console;
    private final Ark ark;

    Prompt(Console console, Map<String, String> environment) {
        this.console = console;
        ark = new Ark(console, environment);
    }

    String text() {
        try {
            var snapshot = snapshot();
            var quorum = snapshot.hasQuorum() ? "" : console.page().paint().apply(Tone.BAD, " NO QUORUM");
            return "ark(" + snapshot.state().cluster() + "@" + snapshot.report().node() + quorum + ")> ";
        } catch (CommandFailure unreachable) {
            return "ark(" + console.page().paint().apply(Tone.BAD, "no node") + ")> ";
        }
    }

    /** The Ctrl-C that ended the last line may still interrupt the first request. */
    private ClusterSnapshot snapshot() {
        try {
            return ark.node().snapshot();
        } catch (CommandFailure trouble) {
            if (trouble.exit() != Exit.INTERRUPTED) {
                throw trouble;
            }
            var _ = Thread.interrupted();
            return ark.node().snapshot();
        }
    }
}

package io.genericark.shell.interactive;

import io.genericark.shell.command.common.Ark;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jline.reader.LineReader;
import org.jline.reader.impl.LineReaderImpl;

/**
 * {@code ark(CLUSTER@NODE)>}, with the current state of the cluster. After a command it appears within a second, whatever the node does, and changes when
 * a late answer arrives.
 */
final class Prompt {
    private static final Duration PATIENCE = Duration.ofMillis(700);
    /** How long the first prompt waits for the node. That request also loads the classes of the protocol. */
    private static final Duration FIRST_PATIENCE = Duration.ofMillis(1_500);

    private static final String UPDATE = "update-prompt";

    private final Console console;
    private final Ark ark;
    private final LineReaderImpl reader;
    private Duration patience = FIRST_PATIENCE;

    Prompt(Console console, Map<String, String> environment, LineReader reader) {
        this.console = console;
        this.reader = (LineReaderImpl) reader; // the interface cannot change a prompt
        ark = new Ark(console, environment);
    }

    /** Shows the prompt, and returns or throws as {@link LineReader#readLine} does. */
    String readLine() {
        var answer = new CompletableFuture<String>();
        var request = Thread.ofVirtual().start(() -> answer.complete(text()));
        try {
            var shown = answer.copy()
                    .completeOnTimeout(trouble("no answer"), patience.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            patience = PATIENCE;
            var _ = Thread.interrupted(); // a Ctrl-C that was meant for the last line
            updateLater(answer, shown);
            return reader.readLine(shown);
        } finally {
            answer.cancel(false);
            request.interrupt();
        }
    }

    /**
     * Redraws the prompt when a late answer arrives. It uses a widget, because those run under the reader's lock, and only
     * while it reads.
     */
    private void updateLater(CompletableFuture<String> answer, String shown) {
        reader.getWidgets().put(UPDATE, () -> {
            if (answer.state() == CompletableFuture.State.SUCCESS) {
                reader.setPrompt(answer.resultNow());
                reader.callWidget(LineReader.REDISPLAY);
            }
            return true;
        });
        reader.getWidgets().put(LineReader.CALLBACK_INIT, () -> {
            // this fails if the line has been entered meanwhile, and then there is no prompt to update
            var _ = answer.thenAcceptAsync(text -> {
                if (!text.equals(shown)) {
                    reader.callWidget(UPDATE);
                }
            });
            return true;
        });
    }

    private String text() {
        try {
            var snapshot = ark.node().bareSnapshot();
            var quorum = snapshot.hasQuorum()
                    ? ""
                    : console.page().paint().apply(Tone.BAD, " " + ark.translate("NO QUORUM"));
            return "ark(" + snapshot.state().cluster() + "@" + snapshot.report().node() + quorum + ")> ";
        } catch (CommandFailure unreachable) {
            return trouble("no node");
        }
    }

    private String trouble(String what) {
        return "ark(" + console.page().paint().apply(Tone.BAD, ark.translate(what)) + ")> ";
    }
}

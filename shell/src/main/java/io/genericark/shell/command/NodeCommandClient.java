package io.genericark.shell.command;

import io.genericark.admin.AdminClient;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.messages.Language;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TimeZone;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Asks the node to run one of the {@link EverydayCommands}, and passes on its output. Starts neither picocli nor Jackson's
 * mapper. Change {@code ark.pl} with it. Only that client asks the node for help texts, too.
 */
public final class NodeCommandClient {
    private static final Duration FIRST_REPLY_WITHIN = Duration.ofSeconds(60);

    private final Console console;
    private boolean hasBegun;

    private NodeCommandClient(Console console) {
        this.console = console;
    }

    /** Returns the exit code; empty if nothing was printed or changed. Then the ordinary command has to run, which explains any failure. */
    public static OptionalInt run(Console console, Map<String, String> environment, List<String> words) {
        if (!EverydayCommands.include(words) || EverydayCommands.isLookup(words)) {
            return OptionalInt.empty();
        }
        var named = EverydayCommands.socketAt(words);
        var socket = named > 0 ? Path.of(words.get(named)) : Ark.socketOf(environment);
        return new NodeCommandClient(console.in(Language.of(environment))).run(socket, words);
    }

    private OptionalInt run(Path socket, List<String> words) {
        // for Ctrl-C: a signal handler takes as long to install as the whole command
        var stoppedWaiting = new Thread(() -> printErr(Message.of(CommandSubmitter.STOPPED_WAITING)));
        try (var client = AdminClient.connect(socket)) {
            Runtime.getRuntime().addShutdownHook(stoppedWaiting);
            var reply = firstReply(client, words);
            for (; reply instanceof AdminReply.Printed printed; reply = client.nextOfRun()) {
                print(printed);
            }
            if (reply instanceof AdminReply.Exited exited) {
                return OptionalInt.of(exited.code());
            }
            return lost(reply instanceof AdminReply.Failed failed ? failed.text() : reply.toString());
        } catch (IOException e) {
            return lost(String.valueOf(e.getMessage()));
        } finally {
            Runtime.getRuntime().removeShutdownHook(stoppedWaiting);
        }
    }

    /**
     * Waits a limited time for the node's first reply. A node that is late may begin the command at any moment, so it must
     * not run here instead.
     */
    private AdminReply firstReply(AdminClient client, List<String> words) throws IOException {
        var reply = new FutureTask<>(() -> client.run(request(words)));
        Thread.ofPlatform().daemon().start(reply);
        try {
            return reply.get(FIRST_REPLY_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e);
        } catch (TimeoutException | InterruptedException e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            hasBegun = true;
            throw new IOException("the node is silent; it may be frozen or overloaded", e);
        }
    }

    private AdminRequest.Run request(List<String> words) {
        var page = console.page();
        return new AdminRequest.Run(
                words,
                page.width(),
                page.paint().name(),
                page.branches().name(),
                page.language().name(),
                TimeZone.getDefault().getID(),
                console.canAsk());
    }

    private void print(AdminReply.Printed printed) {
        hasBegun = true;
        var writer = printed.stream() == AdminReply.Printed.Destination.OUT ? console.out() : console.err();
        writer.print(printed.text());
        writer.flush();
    }

    private OptionalInt lost(String why) {
        if (!hasBegun) {
            return OptionalInt.empty();
        }
        printErr(Message.of(
                "ark: {}",
                Message.of(
                        "the result is unknown: {}. Check before you repeat the command: ark status, ark history events",
                        Message.unstructured(why))));
        return OptionalInt.of(Exit.UNREACHABLE.code());
    }

    private void printErr(Message message) {
        console.printErr(console.language().text(message));
    }
}

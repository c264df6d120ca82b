package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply.Exited;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminReply.Printed;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandRunsTest {
    private static final AdminRequest.Run WHY =
            new AdminRequest.Run(List.of("why", "\"東京\"\n"), 80, "ANSI", "LINES", "JAPANESE", "Asia/Tokyo", true);

    /** Answers with exit code 1 if the thread that asks was interrupted. */
    private static final CommandRunner.Caller CALLER = new CommandRunner.Caller() {
        @Override
        public AdminReply ask(AdminRequest request) {
            return new Exited(Thread.interrupted() ? 1 : 0);
        }

        @Override
        public Permission permission() {
            return Permission.READ;
        }

        @Override
        public void print(Printed output) {}

        @Override
        public void awaitEvent(long afterIndex, long millis) {}

        @Override
        public boolean isGone() {
            return false;
        }
    };

    @Test
    void theClientUsesTheSameLinesAsTheNode() {
        var printed = new Printed(Printed.Destination.ERR, "\u001b[1m\"稼働\"\n");

        assertThat(AdminJson.request(RunJson.line(WHY))).isEqualTo(WHY);
        assertThat(RunJson.reply(AdminJson.line(printed))).isEqualTo(printed);
        assertThat(RunJson.reply(AdminJson.line(new Exited(3)))).isEqualTo(new Exited(3));
    }

    @Test
    void theRefusalOfAnEarlierVersionIsAFailure() {
        var refusal = new AdminReply.Failed(Failure.BAD_REQUEST, Message.of("unknown AdminRequest 'run'"));

        assertThat(RunJson.reply(AdminJson.line(refusal))).isInstanceOf(AdminReply.Failed.class);
    }

    @Test
    void anInterruptOfTheCommandDoesNotReachTheNode() {
        var runs = of((command, caller, _) -> {
            Thread.currentThread().interrupt();
            return OptionalInt.of(((Exited) caller.ask(new AdminRequest.GetSnapshot())).code());
        });

        assertThat(runs.run(WHY, CALLER)).isEqualTo(new Exited(0));
    }

    @Test
    void anErrorEndsOnlyItsCommand() {
        var runs = of((command, caller, _) -> {
            throw new StackOverflowError();
        });

        for (var i = 0; i <= CommandRuns.MOST_AT_ONCE; i++) {
            assertThat(runs.run(WHY, CALLER)).hasFieldOrPropertyWithValue("failure", Failure.UNKNOWN);
        }
    }

    @Test
    void onlyAFewCommandsRunAtOnce() {
        var begun = new Semaphore(0);
        var exit = new CompletableFuture<OptionalInt>();
        var runs = of((command, caller, _) -> {
            begun.release();
            return exit.join();
        });
        var running = Stream.generate(
                        () -> CompletableFuture.supplyAsync(() -> runs.run(WHY, CALLER), Thread::startVirtualThread))
                .limit(CommandRuns.MOST_AT_ONCE)
                .toList();
        begun.acquireUninterruptibly(CommandRuns.MOST_AT_ONCE);

        assertThat(runs.run(WHY, CALLER)).hasFieldOrPropertyWithValue("failure", Failure.UNAVAILABLE);

        exit.complete(OptionalInt.of(0));
        assertThat(running).map(CompletableFuture::join).containsOnly(new Exited(0));
        assertThat(runs.run(WHY, CALLER)).isEqualTo(new Exited(0));
    }

    @Test
    void withoutTheShellTheRequestFails() {
        assertThat(new CommandRuns(Optional.empty(), new ProtectionCache()).run(WHY, CALLER))
                .hasFieldOrPropertyWithValue("failure", Failure.UNAVAILABLE);
    }

    @Test
    void aRehearsalReadsButChangesNothing() {
        var asked = new CopyOnWriteArrayList<AdminRequest>();
        var runs = of((_, caller, _) -> {
            caller.ask(new AdminRequest.GetSnapshot());
            caller.ask(new AdminRequest.Submit(new Command.Remove(new Tag("web")), 1));
            return OptionalInt.of(0);
        });

        runs.rehearse(WHY, request -> {
            asked.add(request);
            return new Exited(0);
        });

        assertThat(asked).containsExactly(new AdminRequest.GetSnapshot());
    }

    private static CommandRuns of(CommandRunner runner) {
        return new CommandRuns(Optional.of(runner), new ProtectionCache());
    }
}

package io.genericark.admin;

import io.genericark.admin.AdminReply.Failure;
import io.genericark.core.Message;
import io.genericark.process.Threads;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link CommandRunner}, and keeps it from disturbing the node. Thread-safe; blocks. */
final class CommandRuns {
    /** The most commands that the node runs at once. Further clients run theirs themselves, so none waits for another. */
    static final int MOST_AT_ONCE = 3;

    private static final Logger LOG = LoggerFactory.getLogger(CommandRuns.class);

    private final Optional<CommandRunner> runner;
    private final ProtectionCache verdicts;
    private final Semaphore running = new Semaphore(MOST_AT_ONCE);

    CommandRuns(Optional<CommandRunner> runner, ProtectionCache verdicts) {
        this.runner = runner;
        this.verdicts = verdicts;
    }

    static CommandRuns ofInstalledShell(ProtectionCache verdicts) {
        return new CommandRuns(ServiceLoader.load(CommandRunner.class).findFirst(), verdicts);
    }

    /** The last reply to the request: {@link AdminReply.Exited}, or a failure. */
    AdminReply run(AdminRequest.Run command, CommandRunner.Caller caller) {
        if (runner.isEmpty()) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("the shell is not installed with this node"));
        }
        if (!running.tryAcquire()) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("it runs {} commands already", MOST_AT_ONCE));
        }
        try {
            // a virtual thread that computes would keep the node's other virtual threads waiting
            var exit = CompletableFuture.supplyAsync(
                            () -> runner.get().run(command, new Shielded(caller), verdicts),
                            task -> Threads.start("command", task))
                    .join();
            return exit.isPresent()
                    ? new AdminReply.Exited(exit.getAsInt())
                    : new AdminReply.Failed(Failure.REFUSED, Message.of("the client has to run this command"));
        } catch (CompletionException e) {
            LOG.debug("cannot run a command for a client", e);
            return new AdminReply.Failed(
                    Failure.UNKNOWN, Message.of("the command failed in the node: {}", e.getCause()));
        } finally {
            running.release();
        }
    }

    /** Runs a command that may only read, and discards its output. */
    AdminReply rehearse(AdminRequest.Run command, Function<AdminRequest, AdminReply> node) {
        return run(command, new Unattended(node));
    }

    private record Unattended(Function<AdminRequest, AdminReply> node) implements CommandRunner.Caller {
        @Override
        public AdminReply ask(AdminRequest request) {
            return Permission.READ.covers(request)
                    ? node.apply(request)
                    : new AdminReply.Failed(Failure.NOT_PERMITTED, Message.EMPTY);
        }

        @Override
        public Permission permission() {
            return Permission.READ;
        }

        @Override
        public void print(AdminReply.Printed output) {}

        @Override
        public void awaitEvent(long afterIndex, long millis) {}

        @Override
        public boolean isGone() {
            return true;
        }
    }

    /** Asks on another thread: a command interrupts a question that takes too long, which would close any channel that the node is using. */
    private record Shielded(CommandRunner.Caller caller) implements CommandRunner.Caller {
        @Override
        public AdminReply ask(AdminRequest request) {
            return CompletableFuture.supplyAsync(() -> caller.ask(request), Thread::startVirtualThread)
                    .join();
        }

        @Override
        public Permission permission() {
            return caller.permission();
        }

        @Override
        public void print(AdminReply.Printed output) {
            caller.print(output);
        }

        @Override
        public void awaitEvent(long afterIndex, long millis) throws InterruptedException {
            caller.awaitEvent(afterIndex, millis);
        }

        @Override
        public boolean isGone() {
            return caller.isGone();
        }
    }
}

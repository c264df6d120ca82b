package io.genericark.kithost.child;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.Account;
import io.genericark.process.FileAccess;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The processes that a kit in Java starts itself. */
public final class JarProcesses {
    private static final Duration END_WITHIN = Duration.ofSeconds(2);

    private JarProcesses() {}

    /**
     * See {@link io.genericark.api.KitContext#processBuilder}. The control group is that of the resource. The action's mark is only in the
     * environment, because nothing would delete a group for each action.
     */
    public static ProcessBuilder builder(MarkedContext ctx, List<String> command) {
        if (command.isEmpty()) {
            throw new IllegalArgumentException("the command is empty; begin it with the program to start");
        }
        ProcessMarker tag = new ProcessMarker("ARK_TAG", ctx.tag());
        List<ProcessMarker> groups =
                MarkedContext.nodeMark().map(node -> List.of(node, tag)).orElse(List.of());
        ProgramSetup setup = ProgramSetup.of(ctx);
        var wrapped = setup.wrap(command, ctx.account(), Set.of());
        ProcessBuilder builder = new ProcessBuilder(Processes.CURRENT.leaderCommand(wrapped.argv(), groups));
        setup.directory().map(Path::toFile).ifPresent(builder::directory);
        ctx.account().map(Account::environment).ifPresent(builder.environment()::putAll);
        builder.environment().putAll(wrapped.environment());
        Account.addOwnLoginVariables(builder.environment());
        tag.putInto(builder.environment());
        ctx.runMark().putInto(builder.environment());
        return builder;
    }

    /**
     * Sends the output of a daemon's process to its files, because a pipe would close with the kit-host.
     *
     * @param earlier how many programs the action has started before
     */
    public static void keepOutput(
            ProcessBuilder builder, Keepers keepers, Children children, MarkedContext ctx, int earlier) {
        try {
            Path file = keepers.canRun()
                    ? keepers.inlet()
                    : plainFile(children.fresh(ctx.tag() + ".builder" + earlier), ctx);
            var output = ProcessBuilder.Redirect.appendTo(file.toFile());
            builder.redirectOutput(output).redirectError(output);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot keep the output of " + ctx.tag() + ": " + e.getMessage(), e);
        }
    }

    private static Path plainFile(Output output, MarkedContext ctx) {
        var _ = ctx.tryFollowing(List.of(output.out()));
        return output.out();
    }

    /**
     * See {@link io.genericark.api.KitContext#spawn}.
     *
     * @param earlier how many programs the action has spawned before
     */
    public static long spawn(Children children, MarkedContext ctx, KitAction action, List<String> command, int earlier)
            throws KitException {
        var request = ExecRequest.of(command, ctx.timeLeft());
        var all = new ActionProcesses(children, ctx, action, FileAccess.CURRENT.rootDirectory());
        all.continueAfter(earlier);
        return all.during(processes -> {
            try {
                return processes.spawn(request, Optional.empty());
            } catch (InterruptedException e) {
                throw new KitException(KitException.Kind.INDETERMINATE, action.word(), "interrupted", "", e);
            }
        });
    }

    /**
     * Kills what an action has started and left running, as for a script.
     *
     * @return whether there was anything
     */
    public static boolean end(MarkedContext ctx) {
        return MarkedProcesses.killEach(List.of(MarkedContext.ofAction(ctx.tag(), ctx.runMark())), END_WITHIN)
                        .ended()
                > 0;
    }
}

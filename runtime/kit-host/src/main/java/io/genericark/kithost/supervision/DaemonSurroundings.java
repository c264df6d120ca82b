package io.genericark.kithost.supervision;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.child.ProgramSetup;
import io.genericark.process.ProcessActivity;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/** The part of a daemon's {@link ProgramSetup} that belongs to its start, its checks and its stop. Used by the action's thread; blocks. */
record DaemonSurroundings(SupervisedResource resource, KitCalls calls) {
    private ProgramSetup setup() {
        return ProgramSetup.of(calls.context());
    }

    private Optional<RuntimeDirectory> runtimeDirectory() {
        return setup().runtimeDirectory()
                .map(path -> RuntimeDirectory.of(
                        path, resource.work(), calls.request().tag()));
    }

    /** The step as root comes before the files are required, because it may make them. A kit's own recover finds everything in place. */
    Reply before(KitAction start) throws KitException, InterruptedException {
        if (start != KitAction.RESTORE) {
            return Reply.OK;
        }
        RuntimeDirectory directory = runtimeDirectory().orElse(null);
        if (directory != null) {
            try {
                directory.create(calls.context().account());
            } catch (IOException e) {
                return Reply.of(
                        Outcome.BROKEN,
                        "cannot create " + directory.path() + ": " + e
                                + ". Next: run the node as root, or delete runtimeDirectory");
            }
        }
        Optional<ExecRequest> step = setup().stepAsRoot(calls.context());
        if (step.isPresent()) {
            ChildResult result = calls.runAsRoot(step.get());
            if (!result.succeeded()) {
                return Reply.of(Outcome.BROKEN, "beforeStartAsRoot " + failure(result));
            }
            calls.context().gate().check();
        }
        setup().requireFiles();
        return Reply.OK;
    }

    private static String failure(ChildResult result) {
        return switch (result.ending()) {
                    case EXITED -> "ended with exit code " + result.exitCode();
                    case TIMED_OUT -> "timed out";
                    case FLOODED -> "wrote too much output";
                }
                + (result.lastErrors().isEmpty() ? "" : ": " + result.lastErrors());
    }

    /** Call it when no process is left. A directory that stays blocks no stop. */
    void afterStop() throws InterruptedException {
        RuntimeDirectory directory = runtimeDirectory().orElse(null);
        if (directory != null) {
            try {
                directory.delete();
            } catch (IOException e) {
                calls.context().warn("cannot delete " + directory.path() + ": " + e.getMessage());
            }
        }
    }

    /** Fails a check if the processes use more memory than they may. */
    Reply withinMemory(Reply checked) {
        OptionalLong most = setup().memoryMaxBytes();
        if (most.isEmpty() || checked.outcome() == Outcome.FAILED) {
            return checked;
        }
        OptionalLong used =
                ProcessActivity.memoryAbove(resource.processes().parents().keySet(), most.getAsLong());
        return used.isEmpty()
                ? checked
                : Reply.of(
                        Outcome.FAILED,
                        "it uses " + Math.ceilDiv(used.getAsLong(), 1 << 20) + " MiB of memory, and its memoryMax is "
                                + (most.getAsLong() >> 20) + " MiB");
    }
}

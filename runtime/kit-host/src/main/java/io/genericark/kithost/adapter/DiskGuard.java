package io.genericark.kithost.adapter;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kithost.child.ChildResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Makes a disk that an agent or a unit mounts as safe as one of the kit {@code filesystem}. An outdated mount, or one of another
 * disk, is neither adopted nor unmounted, and a stop counts only when the block device is free. The script {@code filesystem/delegated}
 * decides, and lets everything pass that is no disk. Blocks as that script does.
 *
 * @param device empty if only the mount can tell
 */
record DiskGuard(Path program, String directory, String device, String options) {
    /** The script is in the state directory, whose file system may be mounted {@code noexec}. */
    private static final String SHELL = "/bin/bash";

    private static final int REFUSED = 3;
    private static final int SILENT = 4;
    private static final String WARNING = "warning: ";

    /** The start or the stop of the agent or unit. */
    interface Step {
        void run() throws KitException;
    }

    /**
     * Runs a start, unless the script refuses it. The start registers the release step, which would unmount what is there. A move goes on
     * to another node. An operator's start does not, because the operator may be working on that mount: its remove fails, too.
     */
    static void start(Optional<DiskGuard> guard, AdapterRun run, Step start) throws KitException {
        if (guard.isPresent()) {
            boolean isMove = run.ctx().ownership().cause() != Ownership.Cause.START;
            guard.get().require("admit", run, isMove ? KitException.Kind.NOT_STARTED : KitException.Kind.BROKEN);
        }
        start.run();
        if (guard.isPresent()) {
            guard.get().require("take", run, KitException.Kind.BROKEN);
        }
    }

    /** Runs a stop, and then releases what the stop does not see, such as a container's copy of the mount. */
    static void stop(Optional<DiskGuard> guard, AdapterRun run, Step stop) throws KitException {
        if (guard.isPresent()) {
            guard.get().require("prepare", run, KitException.Kind.BROKEN);
        }
        stop.run();
        if (guard.isPresent()) {
            guard.get().require("release", run, KitException.Kind.BROKEN);
        }
    }

    /** Ends a freeze on the owner, because what writes to the disk cannot be stopped during one. Fails on a target that would not start. */
    static void prepareMove(Optional<DiskGuard> guard, AdapterRun run) throws KitException {
        if (guard.isPresent()) {
            guard.get().require("move", run, KitException.Kind.BROKEN);
        }
    }

    /** The lines of a release step. They succeed only if the disk is released, and the lines of the agent or unit succeed. */
    static String release(Optional<DiskGuard> guard, KitContext ctx, String own) {
        return guard.map(it -> it.command("letgo", ctx).stream()
                                .map(ReleaseScript::quoted)
                                .collect(Collectors.joining(" "))
                        + "\nreleased=$?\n(\n" + own + ") || exit\nexit $released\n")
                .orElse(own);
    }

    /** For a standby check. The stop of the agent or unit would be the wrong advice for an outdated mount. Unknown for a silent disk. */
    static Optional<Finding> outdatedMount(Optional<DiskGuard> guard, AdapterRun run) throws KitException {
        return guard.isEmpty()
                ? Optional.empty()
                : refusal(run.run(guard.get().command("inspect", run.ctx()), Map.of()));
    }

    private void require(String step, AdapterRun run, KitException.Kind ifRefused) throws KitException {
        ChildResult result =
                run.runLogged(command(step, run.ctx()), Map.of(), run.ctx().timeLeft());
        Optional<Finding> refusal = refusal(result);
        if (refusal.isPresent()) {
            throw new KitException(
                    ifRefused,
                    directory + " is left as it is",
                    refusal.get().what(),
                    refusal.get().next());
        } else if (!result.succeeded()) {
            throw new KitException(
                    KitException.Kind.BROKEN,
                    "the disk of " + directory + " may be in use",
                    result.ending() == ChildResult.Ending.EXITED ? result.lastErrors() : "it does not answer",
                    "");
        }
        result.out()
                .lines()
                .filter(line -> line.startsWith(WARNING))
                .forEach(line -> run.ctx().warn(line.substring(WARNING.length())));
    }

    private static Optional<Finding> refusal(ChildResult result) {
        List<String> lines = result.out().lines().toList();
        if (result.ending() != ChildResult.Ending.EXITED || lines.size() < 2) {
            return Optional.empty();
        }
        return switch (result.exitCode()) {
            case REFUSED -> Optional.of(new Finding(Severity.ERROR, lines.getFirst(), "", lines.getLast()));
            case SILENT -> Optional.of(new Finding(Severity.UNKNOWN, lines.getFirst(), "", lines.getLast()));
            default -> Optional.empty();
        };
    }

    /** Of the options only {@code ro} matters, and the others may contain a password. */
    private List<String> command(String step, KitContext ctx) {
        List<String> all = List.of(options.split(",", -1));
        boolean isBind = all.contains("bind") || all.contains("rbind");
        String mode = all.contains("ro") ? "ro" : "";
        return List.of(SHELL, program.toString(), step, ctx.tag(), directory, isBind ? "" : device, mode);
    }
}

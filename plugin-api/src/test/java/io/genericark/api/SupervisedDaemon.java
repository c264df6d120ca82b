package io.genericark.api;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Stands in for the runtime around a {@link DaemonKit}, so that the contract applies to both together. Takes a {@link ContractContext}. */
final class SupervisedDaemon implements RecoveryKit {
    private final DaemonKit kit;
    private final Map<String, DaemonProcesses> byTag = new ConcurrentHashMap<>();

    SupervisedDaemon(DaemonKit kit) {
        this.kit = kit;
    }

    @Override
    public KitDescriptor descriptor() {
        return kit.descriptor();
    }

    @Override
    public Set<Ability> abilities() {
        return kit.abilities();
    }

    @Override
    public void restore(KitContext ctx) throws KitException {
        ctx.gate().check();
        if (!isInService(ctx)) {
            restart(ctx);
        }
    }

    @Override
    public void recover(KitContext ctx) throws KitException {
        ctx.gate().check();
        if (overrides("recover")) {
            var _ = processes(ctx);
            kit.recover(ctx);
            awaitService(ctx, descriptor().timeouts().recover());
        } else {
            restart(ctx);
        }
    }

    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        return processes(ctx).exist() ? kit.quickCheck(ctx) : Health.failed("no process of it is left");
    }

    /** Where the runtime would send SIGKILL and warn, a test fails. */
    @Override
    public void remove(KitContext ctx) throws KitException {
        DaemonProcesses processes = processes(ctx);
        long since = System.nanoTime();
        Duration timeout = descriptor().timeouts().remove();
        Duration untilSignal = overrides("remove") ? timeout.dividedBy(2) : Duration.ZERO;
        Set<ProcessHandle> signalled = new HashSet<>();
        try {
            try {
                kit.remove(ctx);
                while (processes.exist() && !isOver(since, timeout)) {
                    for (ProcessHandle process : processes.main()) {
                        if (isOver(since, untilSignal) && signalled.add(process)) {
                            signal(process);
                        }
                    }
                    Thread.sleep(DaemonProcesses.PAUSE);
                }
                if (processes.exist()) {
                    throw broken("the daemon did not end within " + timeout.toSeconds() + " s");
                }
            } finally {
                processes.kill();
            }
        } catch (IOException | InterruptedException e) {
            throw new KitException(KitException.Kind.INDETERMINATE, "the stop has failed", e.toString(), "", e);
        }
    }

    /** From now on, the context marks what the kit starts. */
    DaemonProcesses processes(KitContext ctx) {
        DaemonProcesses processes = byTag.computeIfAbsent(ctx.tag(), _ -> new DaemonProcesses());
        ((ContractContext) ctx).collectProcessesIn(processes);
        return processes;
    }

    private void restart(KitContext ctx) throws KitException {
        if (processes(ctx).exist()) {
            remove(ctx);
        }
        kit.restore(ctx);
        awaitService(ctx, descriptor().timeouts().restore());
    }

    private void awaitService(KitContext ctx, Duration timeout) throws KitException {
        long since = System.nanoTime();
        while (!isInService(ctx)) {
            if (!processes(ctx).exist()) {
                throw broken("no process of the start is left");
            } else if (isOver(since, timeout)) {
                throw broken("quickCheck did not pass within " + timeout.toSeconds() + " s");
            }
            try {
                Thread.sleep(DaemonProcesses.PAUSE);
            } catch (InterruptedException e) {
                throw new KitException(KitException.Kind.INDETERMINATE, "the start was interrupted", "", "", e);
            }
        }
    }

    private boolean isInService(KitContext ctx) {
        try {
            Health health = quickCheck(ctx);
            return health instanceof Health.Healthy || health instanceof Health.Drifted;
        } catch (KitException e) {
            ctx.log().info("quickCheck cannot tell: {}", e.getMessage());
            return false;
        }
    }

    private void signal(ProcessHandle process) throws IOException, InterruptedException {
        if (kit.stopSignal() == DaemonKit.StopSignal.TERM || !process.supportsNormalTermination()) {
            process.destroy();
        } else {
            new ProcessBuilder("sh", "-c", "kill -s " + kit.stopSignal() + " " + process.pid())
                    .start()
                    .waitFor();
        }
    }

    private boolean overrides(String action) {
        try {
            return kit.getClass().getMethod(action, KitContext.class).getDeclaringClass() != DaemonKit.class;
        } catch (NoSuchMethodException e) {
            throw new LinkageError("every kit has " + action, e);
        }
    }

    private static boolean isOver(long sinceNanos, Duration time) {
        return System.nanoTime() - sinceNanos >= time.toNanos();
    }

    private static KitException broken(String what) {
        return new KitException(KitException.Kind.BROKEN, what, "", "");
    }
}

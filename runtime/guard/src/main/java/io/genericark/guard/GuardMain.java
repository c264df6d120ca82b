package io.genericark.guard;

import io.genericark.guard.Answer.Priority;
import io.genericark.process.Boottime;
import io.genericark.process.JavaOptions;
import io.genericark.process.NativeHeap;
import io.genericark.process.Processes;
import io.genericark.process.ResidentMemory;
import io.genericark.process.SystemErrors;
import io.genericark.release.HeldFiles;
import io.genericark.release.Release;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseLock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The guard process. Reads orders from standard input, answers on standard output; started by {@link Guard}, with the
 * arguments log file, sysrq file, directory of release steps, heartbeat interval in milliseconds, watchdog device or nothing.
 * The further argument {@value #STAND_IN} marks a guard that stands in for one that has died with its node.
 */
public final class GuardMain {
    static final String STAND_IN = "stand-in";

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How long a killed guard may still hold its lock. */
    private static final Duration EXITS_WITHIN = Duration.ofSeconds(1);

    private GuardMain() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        JavaOptions.restore(); // for release steps
        SystemErrors.untranslate();
        NativeHeap.mapLargeBlocks();
        boolean standsIn = args.length == 6 && args[5].equals(STAND_IN);
        if (args.length != 5 && !standsIn) {
            System.err.println("The guard is started by 'ark agent', with: LOG-FILE SYSRQ-FILE RELEASE-DIRECTORY"
                    + " HEARTBEAT-MILLIS WATCHDOG");
            System.exit(2);
        }
        Path directory = Path.of(args[2]);
        BlockingQueue<Order> orders = new LinkedBlockingQueue<>();
        if (standsIn) {
            orders.add(new Order.InheritLease(Boottime.nanos()));
        } else {
            ReleaseWarmUp.perform(directory);
        }
        UndeliveredNotices undelivered = new UndeliveredNotices(directory);
        GuardOutput output = new GuardOutput(Path.of(args[0]), undelivered);
        Thread.setDefaultUncaughtExceptionHandler((thread, error) -> {
            // Exiting at once could leave a release unfinished. So it ends as after the node's death, and a living node
            // starts another.
            orders.add(new Order.Will(LastWill.NONE));
            orders.add(new Order.InputEnded());
            output.log("the guard releases everything and exits: its thread " + thread.getName() + " died of " + error);
            error.printStackTrace();
        });
        Thread.ofPlatform().daemon().name("orders").start(() -> read(orders, output));
        HeldFiles files = new HeldFiles(new ReleaseFiles(directory));
        Path sysrq = Path.of(args[1]);
        ReleaseLock lock = standsIn ? ReleaseLock.take(directory, EXITS_WITHIN).orElse(null) : lock(directory, output);
        if (lock == null) {
            return; // another guard does the work, and what the node starts after it is not this one's to stop
        }
        Watchdog watchdog = watchdog(args[4], output);
        GuardLoop.Surroundings around = new GuardLoop.Surroundings(
                Boottime::nanos,
                System::currentTimeMillis,
                new Release(files, output::log),
                Freezer.ofControlGroups(),
                output::answer,
                output::log,
                () -> isAwaited(lock, output),
                why -> reboot(sysrq, why, output),
                watchdog,
                new WillSender(output::log));
        GuardLoop loop = new GuardLoop(orders, around, Long.parseLong(args[3]));
        StepWriter.start(files, directory, output::answer);
        var _ = ResidentMemory.lock(); // the node has the same rights, and reports a refusal
        output.answer(new Answer.Ready(Processes.CURRENT.isRealtime() ? Priority.REALTIME : Priority.NORMAL));
        undelivered.take().forEach(output::repeat);
        int exit = loop.run();
        if (exit == 0) {
            watchdog.disarm();
        } else {
            output.log("the guard of this node's next start takes over what is left");
        }
        output.flush(Duration.ofSeconds(1));
        lock.close();
        System.exit(exit);
    }

    /** The guard of an earlier start may still be releasing: it must not end what this node starts. */
    private static ReleaseLock lock(Path directory, GuardOutput output) throws IOException, InterruptedException {
        Optional<ReleaseLock> lock = ReleaseLock.takeOver(directory, PATIENCE);
        while (lock.isEmpty()) {
            output.answer(new Answer.Notice(
                    Answer.Notice.Kind.EARLIER_GUARD_RUNS,
                    List.of(),
                    "nothing is started here before it has ended",
                    "see its log; if it does not go on, end it: fuser -k " + directory.resolve("lock")));
            lock = ReleaseLock.takeOver(directory, PATIENCE);
        }
        return lock.get();
    }

    /** When in doubt, nobody is kept waiting: a later guard releases everything, too. */
    private static boolean isAwaited(ReleaseLock lock, GuardOutput output) {
        try {
            return lock.isAwaited();
        } catch (IOException e) {
            output.log("cannot tell whether another guard waits: " + e);
            return true;
        }
    }

    /** Opens the configured watchdog. If that fails it only sends a notice, and the machine is protected by its guard alone. */
    private static Watchdog watchdog(String device, GuardOutput output) {
        if (device.isEmpty()) {
            return Watchdog.NONE;
        }
        try {
            return Watchdog.open(Path.of(device));
        } catch (IOException e) {
            output.answer(new Answer.Notice(
                    Answer.Notice.Kind.WATCHDOG_UNUSABLE,
                    List.of(device.toString()),
                    e + "; nothing reboots this machine when guard and node hang",
                    "load its kernel module, end what else uses it, or correct ark.guard.watchdog"));
            return Watchdog.NONE;
        }
    }

    private static void read(BlockingQueue<Order> orders, GuardOutput output) {
        try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                try {
                    orders.add(OrderLines.parse(line));
                } catch (IllegalArgumentException e) {
                    output.answer(new Answer.Refused(line.split(" ", 2)[0] + ": " + e.getMessage()));
                }
            }
        } catch (IOException e) {
            output.answer(new Answer.Refused("standard input: " + e));
            orders.add(new Order.Will(LastWill.NONE)); // the node may be alive
        } finally {
            output.nobodyHears();
            orders.add(new Order.InputEnded());
        }
    }

    private static void reboot(Path sysrq, String why, GuardOutput output) {
        try {
            output.log("reboot through " + sysrq + ": " + why);
            output.flush(Duration.ofMillis(100));
            Files.writeString(sysrq, "b", StandardOpenOption.WRITE);
        } catch (IOException e) {
            output.log("REBOOT FAILED: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}

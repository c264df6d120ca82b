package io.genericark.node.execution;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.Platform;
import io.genericark.process.ProcessExits;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the exit of a service's main processes, so that it is checked at once. They are looked up once, after the first healthy
 * quickCheck since it was started: a service that keeps replacing its processes cannot cause check after check.
 *
 * <p>Thread-safe; never blocks. Safety does not depend on it: an exit that it misses is found by the next regular check.
 */
final class ServiceWatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServiceWatcher.class);

    /** The most processes that are watched for one resource: each costs a file descriptor. */
    private static final int MOST_PROCESSES = 16;

    private final Function<Tag, List<Long>> mainProcesses;
    private final Consumer<NodeEvent> events;
    private final ProcessExits<Tag> exits;
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final Set<Tag> ended = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    // only for the watcher's thread
    private final Map<Long, ActionOrder> running = new HashMap<>();
    private final Set<Tag> watched = new HashSet<>();
    private final Set<Tag> exitedSinceCheckBegan = new HashSet<>();
    private final Set<Tag> exitedSinceHealthy = new HashSet<>();

    /** @param mainProcesses may block */
    ServiceWatcher(Function<Tag, List<Long>> mainProcesses, Consumer<NodeEvent> events) throws IOException {
        this.mainProcesses = mainProcesses;
        this.events = events;
        exits = Processes.CURRENT.exits();
        Thread.ofPlatform().name("service watcher").daemon().start(this::run);
    }

    /** The processes of an inspection carry the marks of their resource, too, but their exit says nothing about the service. */
    static List<Long> mainProcesses(Set<ProcessMarker> marks) {
        return MarkedProcesses.roots(marks).stream()
                .filter(ServiceWatcher::mayBeTheService)
                .toList();
    }

    /** A process that has just ended no longer shows its action. */
    private static boolean mayBeTheService(long pid) {
        var action = MarkedProcesses.valueOf(pid, "ARK_ACTION");
        return action.isPresent()
                ? !KitAction.READING_WORDS.contains(action.get())
                : ProcessHandle.of(pid).isPresent();
    }

    /** Records an order. Must be called before the kit-host gets the order. */
    void starting(ActionOrder order) {
        later(() -> {
            running.put(order.actionId(), order);
            switch (order.action()) {
                case RESTORE, RECOVER, REMOVE -> forget(order.tag());
                case QUICK_CHECK -> exitedSinceCheckBegan.remove(order.tag());
                case DEEP_CHECK, PREPARE_MOVE, PROBE -> {}
            }
        });
    }

    /** Records an event of the kit-host. Must be called after the node got the event. */
    void observe(NodeEvent event) {
        if (event instanceof NodeEvent.ActionFinished finished) {
            later(() -> finished(finished));
        } else if (event instanceof NodeEvent.KitHostDied died) {
            later(() -> running.keySet().removeAll(died.interrupted()));
        }
    }

    /** Whether a main process has exited since the last healthy check, and none was left when a check timed out after that. */
    boolean hasEnded(Tag tag) {
        return ended.contains(tag);
    }

    /** Forgets all processes, because the node releases everything. */
    void reset() {
        later(() -> {
            running.clear();
            List.copyOf(watched).forEach(this::forget);
        });
    }

    private void finished(NodeEvent.ActionFinished finished) {
        var order = running.remove(finished.actionId());
        if (order == null) {
            return;
        }
        var outcome = finished.result().outcome();
        var healthy = order.action() == Action.QUICK_CHECK && outcome == ActionResult.Outcome.OK;
        if (healthy) {
            exitedSinceHealthy.remove(order.tag());
            ended.remove(order.tag());
        } else if (outcome == ActionResult.Outcome.TIMED_OUT
                && exitedSinceHealthy.contains(order.tag())
                && mainProcesses.apply(order.tag()).isEmpty()) {
            ended.add(order.tag());
        }
        if (exitedSinceCheckBegan.contains(order.tag())) {
            exited(order.tag()); // the check may have seen the process still alive
        } else if (healthy && watched.add(order.tag())) {
            watch(order.tag());
        }
    }

    private void watch(Tag tag) {
        try {
            for (var pid :
                    mainProcesses.apply(tag).stream().limit(MOST_PROCESSES).toList()) {
                if (!exits.watch(pid, tag)) {
                    exited(tag);
                }
            }
        } catch (IOException e) {
            LOG.info(
                    "cannot watch the processes of {}, so only its regular checks notice a crash: {}",
                    tag,
                    e.getMessage());
        }
    }

    private void exited(Tag tag) {
        exitedSinceCheckBegan.add(tag);
        exitedSinceHealthy.add(tag);
        events.accept(new NodeEvent.ProcessExited(tag));
    }

    private void forget(Tag tag) {
        exitedSinceCheckBegan.remove(tag);
        exitedSinceHealthy.remove(tag);
        ended.remove(tag);
        if (watched.remove(tag)) {
            exits.forget(tag);
        }
    }

    private void later(Runnable task) {
        if (!closed) {
            tasks.add(task);
            exits.wake();
        }
    }

    private void run() {
        try (exits) {
            while (!closed) {
                var exited = exits.await();
                for (var task = tasks.poll(); task != null; task = tasks.poll()) {
                    task.run();
                }
                exited.stream().filter(watched::contains).forEach(this::exited);
            }
        } catch (IOException | RuntimeException e) {
            closed = true;
            LOG.warn(
                    "cannot watch processes any more, so only regular checks notice a crash. Next: {}",
                    Platform.CURRENT.restartCommand(),
                    e);
        }
    }

    @Override
    public void close() {
        closed = true;
        exits.wake();
    }
}

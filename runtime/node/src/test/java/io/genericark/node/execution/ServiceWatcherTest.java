package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.ActionResult;
import io.genericark.core.node.NodeEvent;
import io.genericark.core.resource.Action;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the watcher with a real service: a main process and one worker. */
@Timeout(120)
@org.junit.jupiter.api.Tag("ci")
class ServiceWatcherTest {
    private static final Tag WEB = new Tag("web");
    private static final NodeEvent EXITED = new NodeEvent.ProcessExited(WEB);

    private final ProcessMarker mark =
            new ProcessMarker("ARK_GUARD", UUID.randomUUID().toString());
    private final BlockingQueue<NodeEvent> events = new LinkedBlockingQueue<>();
    private final BlockingQueue<List<Long>> found = new LinkedBlockingQueue<>();
    private ServiceWatcher watcher;
    private Process service;
    private long actionId;

    @BeforeEach
    void startAndCheck() throws Exception {
        watcher = new ServiceWatcher(this::mainProcesses, events::add);
        service = startService();
        succeed(start(WEB, Action.QUICK_CHECK));
        assertThat(found.take()).as("the main process, without its worker").containsExactly(service.pid());
    }

    @AfterEach
    void end() {
        watcher.close();
        assertThat(MarkedProcesses.killAll(mark, Duration.ofMinutes(1)).left()).isEmpty();
    }

    @Test
    void theExitOfTheMainProcessIsReportedOnceAlthoughItsWorkerLives() throws Exception {
        service.destroyForcibly();
        assertThat(events.take()).isEqualTo(EXITED);

        succeed(start(WEB, Action.QUICK_CHECK));
        assertNothingElseHappened();
    }

    @Test
    void anExitDuringACheckIsReportedAgainAfterIt() throws Exception {
        var check = start(WEB, Action.QUICK_CHECK);
        assertNothingElseHappened();
        service.destroyForcibly();
        assertThat(events.take()).isEqualTo(EXITED);

        succeed(check);
        assertThat(events.take()).isEqualTo(EXITED);
    }

    @Test
    void afterARecoverTheNewProcessIsWatchedInsteadOfTheOldOne() throws Exception {
        var recover = start(WEB, Action.RECOVER);
        assertNothingElseHappened();
        service.destroyForcibly().waitFor();
        var next = startService();
        succeed(recover);
        succeed(start(WEB, Action.QUICK_CHECK));
        assertThat(found.take()).contains(next.pid());
        assertNothingElseHappened();

        next.destroyForcibly();
        assertThat(events.take()).isEqualTo(EXITED);
    }

    /** The watcher works in order: once it looks up another resource, it has handled everything before. */
    private void assertNothingElseHappened() throws InterruptedException {
        succeed(start(new Tag("other" + actionId), Action.QUICK_CHECK));
        assertThat(found.take()).isEmpty();
        assertThat(events).isEmpty();
    }

    private List<Long> mainProcesses(Tag tag) {
        var pids = tag.equals(WEB) ? MarkedProcesses.roots(Set.of(mark)) : List.<Long>of();
        found.add(pids);
        return pids;
    }

    private Process startService() throws IOException {
        var builder = new ProcessBuilder("sh", "-c", "sleep 600 & echo started; wait");
        mark.putInto(builder.environment());
        var process = builder.start();
        assertThat(process.inputReader().readLine()).isEqualTo("started");
        return process;
    }

    private long start(Tag tag, Action action) {
        watcher.starting(new ActionOrder(++actionId, tag, "", "kit", action, new TreeMap<>(), 1, 1, 1_000, 500));
        return actionId;
    }

    private void succeed(long action) {
        watcher.observe(new NodeEvent.ActionFinished(action, ActionResult.OK));
    }
}

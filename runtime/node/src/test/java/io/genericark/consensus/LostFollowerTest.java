package io.genericark.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.ThreadMXBean;
import io.genericark.store.voter.PeerId;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LostFollowerTest {
    private static final long MEGABYTE = 1 << 20;

    /** Allocated memory measures the appender's work: unlike time, it does not grow with the load of the machine. */
    @Test
    void theLeaderDoesNotSpinWhileItHasNothingToSend(@TempDir Path root) throws Exception {
        try (Trio trio = Trio.started(root, 1_000)) {
            trio.submit(trio.leader(), "before");
            trio.awaitSame();
            PeerId follower = trio.follower();
            Thread appender = appenderTo(trio.settings(follower));
            long before = allocatedBy(appender);

            trio.stop(follower);
            trio.start(follower);
            trio.awaitSame();

            long after = allocatedBy(appender);
            assumeTrue(appender.isAlive(), "the leader has not changed");
            assertThat(after - before).isBetween(1L, 8 * MEGABYTE);
        }
    }

    private static Thread appenderTo(ConsensusSettings follower) {
        String link = RatisTuning.group(follower).getGroupId() + "->"
                + follower.self().value();
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches(".*" + link + "-.*LogAppenderDaemon"))
                .findFirst()
                .orElseThrow();
    }

    private static long allocatedBy(Thread thread) {
        return ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getThreadAllocatedBytes(thread.threadId());
    }
}

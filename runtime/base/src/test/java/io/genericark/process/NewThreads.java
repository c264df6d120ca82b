package io.genericark.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The live threads with a name prefix that were started after this object was created. */
public final class NewThreads {
    private final Set<Thread> older = Thread.getAllStackTraces().keySet();
    private final String prefix;

    public NewThreads(String prefix) {
        this.prefix = prefix;
    }

    /** Asserts that there are some, and that the action makes all of them end. */
    public void assertEndAfter(Runnable action) {
        assertThat(names()).isNotEmpty();
        action.run();
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(names()).isEmpty());
    }

    private List<String> names() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !older.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.startsWith(prefix))
                .toList();
    }
}

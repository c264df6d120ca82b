package io.genericark.kithost.host;

import io.genericark.api.RecoveryKit;
import io.genericark.api.Warmable;
import io.genericark.kithost.script.FunctionKit;
import io.genericark.kithost.script.ScriptEngines;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the kits that resources of this node use, each once and on its own thread, in parallel to actions. A kit that nothing uses costs
 * nothing. A warm-up that takes too long is interrupted; nothing waits for it. Thread-safe.
 */
final class WarmUps {

    private static final Logger LOG = LoggerFactory.getLogger(WarmUps.class);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final Catalogue catalogue;
    private final ScheduledExecutorService clock;
    private final Set<String> begun = new HashSet<>();
    private Set<String> used = Set.of();

    WarmUps(Catalogue catalogue, ScheduledExecutorService clock) {
        this.catalogue = catalogue;
        this.clock = clock;
    }

    /** Sets which kits are used, and warms them up as far as they are loaded. Does not block. */
    synchronized void of(Set<String> kits) {
        used = Set.copyOf(kits);
        begin();
    }

    /** Warms up what has been loaded since. Does not block. */
    synchronized void begin() {
        for (var kit : catalogue.kits()) {
            var name = kit.descriptor().name();
            if (used.contains(name) && begun.add(name)) {
                begin(kit);
            } else if (!used.contains(name) && kit instanceof FunctionKit) {
                begun.remove(name); // its engine may stop
            }
        }
    }

    /** Stops the script engines that no used kit needs, and that have run nothing since the last call. Blocks. */
    void stopIdleEngines() {
        var stopped = ScriptEngines.stopIdle(usedKits());
        if (!stopped.isEmpty()) {
            LOG.info("stopped the script engines that no resource needs: {}", String.join(", ", stopped));
        }
    }

    private synchronized List<RecoveryKit> usedKits() {
        return catalogue.kits().stream()
                .filter(kit -> used.contains(kit.descriptor().name()))
                .toList();
    }

    private void begin(RecoveryKit kit) {
        if (kit instanceof Warmable warmable) {
            Thread thread = Thread.ofPlatform()
                    .name("warm-up." + kit.descriptor().name())
                    .daemon()
                    .unstarted(() -> warmUp(kit.descriptor().name(), warmable));
            thread.setContextClassLoader(kit.getClass().getClassLoader());
            thread.start();
            var _ = clock.schedule(thread::interrupt, LONGEST.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Ignores failures: the first action does the work again and reports the problem. */
    private static void warmUp(String name, Warmable kit) {
        try {
            kit.warmUp();
        } catch (Throwable e) {
            LOG.info("warm-up of kit {}: {}", name, Reasons.of(e));
        }
    }
}

package io.genericark.kithost.host;

import io.genericark.api.RecoveryKit;
import io.genericark.api.Warmable;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.FunctionKit;
import io.genericark.kithost.script.ScriptEngines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warms up the kits that resources of this node use, each once and on its own thread, in parallel to actions. A kit that nothing uses costs
 * nothing. With the first kit, it warms up the code that runs actions. A warm-up that takes too long is interrupted; nothing waits for it. Thread-safe.
 */
final class WarmUps {

    private static final Logger LOG = LoggerFactory.getLogger(WarmUps.class);
    private static final Duration LONGEST = Duration.ofSeconds(30);

    /** Stands in place of a kit's name for the warm-up of the actions themselves. */
    private static final String ACTIONS = "(actions)";

    private final Catalogue catalogue;
    private final ScheduledExecutorService clock;
    private final Callable<?> actions;
    private final Set<String> begun = new HashSet<>();
    private Set<String> used = Set.of();

    /** @param actions warms up what all kits share */
    WarmUps(Catalogue catalogue, ScheduledExecutorService clock, Callable<?> actions) {
        this.actions = actions;
        this.catalogue = catalogue;
        this.clock = clock;
    }

    /** Sets which kits are used, and warms them up as far as they are loaded. Does not block. */
    synchronized void of(Set<String> kits) {
        used = Set.copyOf(kits);
        if (!used.isEmpty() && begun.add(ACTIONS)) {
            start(ACTIONS, WarmUps.class.getClassLoader(), actions);
        }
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

    /** Keeps the file that makes the next kit-host a small one for as long as only programs are used. Blocks. */
    void noteWhatIsUsed(Path programsOnly) {
        try {
            if (!usesOnlyPrograms()) {
                Files.deleteIfExists(programsOnly);
            } else if (hasResources() && Files.notExists(programsOnly)) {
                Files.createDirectories(Objects.requireNonNull(programsOnly.getParent()));
                Files.write(programsOnly, new byte[0]);
            }
        } catch (IOException e) {
            LOG.debug("the next kit-host may start with a class-data archive that suits it less: {}", e.toString());
        }
    }

    /** Whether any kit is in use. That is not yet so while a node that has restarted waits for its cluster. */
    private synchronized boolean hasResources() {
        return !used.isEmpty();
    }

    /** Whether neither a resource nor any script of this node needs a script engine or a jar. */
    private synchronized boolean usesOnlyPrograms() {
        return usedKits().stream().allMatch(ExecutableKit.class::isInstance)
                && catalogue.kits().stream().noneMatch(FunctionKit.class::isInstance);
    }

    private synchronized List<RecoveryKit> usedKits() {
        return catalogue.kits().stream()
                .filter(kit -> used.contains(kit.descriptor().name()))
                .toList();
    }

    private void begin(RecoveryKit kit) {
        if (kit instanceof Warmable warmable) {
            start(kit.descriptor().name(), kit.getClass().getClassLoader(), () -> {
                warmable.warmUp();
                return kit;
            });
        }
    }

    private void start(String name, @Nullable ClassLoader loader, Callable<?> work) {
        Thread thread = Thread.ofPlatform().name("warm-up." + name).daemon().unstarted(() -> warmUp(name, work));
        thread.setContextClassLoader(loader);
        thread.start();
        var _ = clock.schedule(thread::interrupt, LONGEST.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ignores failures: the first action does the work again and reports the problem. */
    private static void warmUp(String name, Callable<?> work) {
        try {
            work.call();
        } catch (Throwable e) {
            LOG.info("warm-up of kit {}: {}", name, Reasons.of(e));
        }
    }
}

package io.genericark.authoring;

import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs single actions of a kit with a trace, in a kit-host without a node. The directory of the place keeps the resource's state, and what a
 * restore has started keeps running, so that a later trial in the same directory can check and remove it. For one thread; blocks.
 */
public final class TrialRun implements AutoCloseable {
    private final TrialHost host;
    private final TrialHost.Place place;
    private final String name;
    private @Nullable KitInfo kit;
    private long actions;
    private boolean killsService;

    /** The resource that the actions are for. */
    public record Target(String tag, String id, Map<String, String> parameters) {}

    /** The kit cannot be loaded; the message says why. */
    public static final class Unusable extends Exception {
        private static final long serialVersionUID = 1L;

        Unusable(String why) {
            super(why);
        }
    }

    private TrialRun(TrialHost host, TrialHost.Place place, String name) {
        this.host = host;
        this.place = place;
        this.name = name;
    }

    /**
     * Starts a kit-host for this kit; {@link #load} comes next.
     *
     * @param log receives the lines of all actions at once, on another thread
     */
    public static TrialRun open(TrialHost.Place place, String name, Consumer<FromHost.LogLine> log) throws IOException {
        TrialHost host = TrialHost.start(place.only(Set.of(name)).resumable());
        host.onLog(log);
        return new TrialRun(host, place, name);
    }

    /** Loads the kit as its files are now. The kit-host stays, so that loading it again after an edit is quick. */
    public KitInfo load() throws Unusable, TrialHost.Lost, InterruptedException {
        var _ = host.ready();
        host.lease(Duration.ofDays(1));
        FromHost.Described described = host.describe(name);
        KitInfo found = name.indexOf(':') >= 0
                ? described.kit().orElseThrow(() -> new Unusable(described.reason()))
                : find(host.latest());
        kit = found;
        return found;
    }

    /** The kit-host would run the previous version of a file that no longer loads. */
    private KitInfo find(FromHost.Ready ready) throws Unusable {
        KitInfo found = KitChoice.find(ready, name)
                .orElseThrow(() -> new Unusable(KitChoice.whyNot(ready, name, place.scripts(), place.plugins())));
        for (RefusedFile refused : ready.refused()) {
            if (refused.file().equals(found.source())) {
                throw new Unusable(refused.file() + ": " + refused.reason());
            }
        }
        return found;
    }

    /** The file or directory of the kit, whether it has loaded or not; empty if there is none. */
    public Optional<Path> source() throws TrialHost.Lost, InterruptedException {
        FromHost.Ready ready = host.ready();
        return KitChoice.find(ready, name)
                .map(KitInfo::source)
                .or(() -> KitChoice.refused(ready, name).map(RefusedFile::file))
                .map(Path::of);
    }

    /** Keeps the engine of the kit's language running while no action needs it. */
    public void keepWarm() {
        host.prepare(KitChoice.bare(name));
    }

    /** The kit as it was last loaded. */
    public KitInfo kit() {
        return Objects.requireNonNull(kit, "the kit is not loaded");
    }

    /** The timeout that the kit declares. */
    public Duration timeout(KitAction action) {
        var timeouts = kit().descriptor().timeouts();
        return switch (action) {
            case RESTORE, DEEP_CHECK, PREPARE_MOVE -> timeouts.restore();
            case REMOVE -> timeouts.remove();
            case RECOVER -> kit().leftToArk().contains(action) ? timeouts.restore() : timeouts.recover();
            default -> timeouts.quickCheck();
        };
    }

    /**
     * Runs an action. The gate is closed unless its purpose is to change something: a quickCheck repairs nothing. A recover that the kit leaves
     * to ark is a remove and a restore.
     */
    public FromHost.Finished run(Target target, KitAction action, Duration timeout)
            throws TrialHost.Lost, InterruptedException {
        if (action == KitAction.RECOVER && kit().leftToArk().contains(action)) {
            var removed = run(target, KitAction.REMOVE, timeout(KitAction.REMOVE));
            return removed.outcome() == Outcome.OK ? run(target, KitAction.RESTORE, timeout) : removed;
        }
        return host.run(new ActionRequest(
                        ++actions,
                        target.tag(),
                        target.id(),
                        kit().descriptor().name(),
                        action,
                        target.parameters(),
                        action.changes() ? 1 : 0,
                        1,
                        timeout.toMillis())
                .withTrace());
    }

    /** Makes closing this trial kill the resource's processes, so that none outlives it, however it ends. */
    public void killAtClose() {
        killsService = true;
    }

    /** Ends the kit-host and a running action. */
    @Override
    public void close() {
        if (killsService) {
            host.close();
        } else {
            host.leave();
        }
    }
}

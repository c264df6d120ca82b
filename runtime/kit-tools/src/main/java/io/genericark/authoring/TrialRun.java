package io.genericark.authoring;

import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs single actions of a kit with a trace, in a kit-host without a node. The directory of the place keeps the resource's state, and what a
 * restore has started keeps running, so that a later trial in the same directory can check and remove it. For one thread; blocks.
 */
public final class TrialRun implements AutoCloseable {
    private final TrialHost host;
    private final KitInfo kit;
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

    private TrialRun(TrialHost host, KitInfo kit) {
        this.host = host;
        this.kit = kit;
    }

    /** @param log receives the lines of all actions at once, on another thread */
    public static TrialRun open(TrialHost.Place place, String name, Consumer<FromHost.LogLine> log)
            throws Unusable, IOException, TrialHost.Lost, InterruptedException {
        TrialHost host = TrialHost.start(place.only(Set.of(name)).resumable());
        boolean isOpen = false;
        try {
            host.onLog(log);
            TrialRun run = new TrialRun(host, find(host, place, name));
            isOpen = true;
            return run;
        } finally {
            if (!isOpen) {
                host.leave();
            }
        }
    }

    private static KitInfo find(TrialHost host, TrialHost.Place place, String name)
            throws Unusable, TrialHost.Lost, InterruptedException {
        FromHost.Ready ready = host.ready();
        if (name.indexOf(':') >= 0) {
            FromHost.Described described = host.describe(name);
            return described.kit().orElseThrow(() -> new Unusable(described.reason()));
        }
        return KitChoice.find(ready, name)
                .orElseThrow(() -> new Unusable(KitChoice.whyNot(ready, name, place.scripts(), place.plugins())));
    }

    public KitInfo kit() {
        return kit;
    }

    /** The timeout that the kit declares. */
    public Duration timeout(KitAction action) {
        var timeouts = kit.descriptor().timeouts();
        return switch (action) {
            case RESTORE, DEEP_CHECK, PREPARE_MOVE -> timeouts.restore();
            case REMOVE -> timeouts.remove();
            case RECOVER -> timeouts.recover();
            default -> timeouts.quickCheck();
        };
    }

    /** Runs an action. The gate is closed unless its purpose is to change something: a quickCheck repairs nothing. */
    public FromHost.Finished run(Target target, KitAction action, Duration timeout)
            throws TrialHost.Lost, InterruptedException {
        return host.run(new ActionRequest(
                        ++actions,
                        target.tag(),
                        target.id(),
                        kit.descriptor().name(),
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

package io.genericark.kithost.host;

import io.genericark.api.Ownership;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.AdapterSettings;
import io.genericark.kitclient.protocol.ClusterFacts;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.ScriptDirectories;
import io.genericark.kitclient.protocol.ToHost;
import io.genericark.kitclient.protocol.Wire;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.files.Snapshots;
import io.genericark.process.Boottime;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves an idle process in and out as a switchover would, so that a node's first takeover and its first release run no cold code. It has directories, a lease and
 * a catalogue of its own, so it calls no user's kit, and the node and the guard hear nothing of it. Blocks.
 */
final class ActionWarmUp {
    private static final Logger LOG = LoggerFactory.getLogger(ActionWarmUp.class);
    private static final String KIT = "empty";
    private static final String DAEMON = "empty-daemon";
    /** The tag for warm-ups. No resource can have it, so its remove ends no process of a service. */
    private static final String TAG = "(warm-up)";

    /** The daemon's stop also links the first signal, for which a remove that cancels a check would wait. Windows has none. */
    private static final List<String> KITS = Platform.isWindows() ? List.of(KIT) : List.of(KIT, DAEMON);

    private static final List<KitAction> ACTIONS = List.of(KitAction.RESTORE, KitAction.QUICK_CHECK, KitAction.REMOVE);

    /** The id is a file for the process id. The process ends by itself, in case the kit-host does not get to remove it. */
    private static final Map<String, String> SCRIPTS = Map.of(
            "restore", "sleep 30 & echo $! >\"$ARK_ID\"",
            "quickCheck", "test -s \"$ARK_ID\"",
            "remove", "read -r pid <\"$ARK_ID\"; : >\"$ARK_ID\"; kill \"$pid\" || :",
            "letgo", "");

    private static final Duration LONGEST = Duration.ofSeconds(30);

    private ActionWarmUp() {}

    /** Returns the answer to each action. */
    static List<FromHost.Finished> run(HostSettings real, String hostId) throws IOException {
        Path directory = real.adapters().state().resolve("warm-up");
        Snapshots.delete(directory);
        try {
            HostSettings settings = within(directory, real);
            writeKit(settings.scripts().own().resolve(KIT), SCRIPTS.keySet());
            if (KITS.contains(DAEMON)) {
                Path daemon = settings.scripts().own().resolve(DAEMON);
                writeKit(daemon, Set.of("restore", "quickCheck"));
                Files.writeString(daemon.resolve("kit.conf"), "type = daemon\n");
            }
            return actions(settings, hostId + ".warm-up");
        } finally {
            Snapshots.delete(directory);
        }
    }

    private static HostSettings within(Path directory, HostSettings real) {
        return new HostSettings(
                real.node(),
                real.peers(),
                ScriptDirectories.only(directory.resolve("scripts")),
                PluginDirectories.only(directory.resolve("plugins")),
                directory.resolve("work"),
                directory.resolve("release"),
                directory.resolve("secrets"),
                directory.resolve("state"),
                AdapterSettings.usual(directory.resolve("work"), directory.resolve("state")),
                real.longestCall(),
                real.python());
    }

    private static void writeKit(Path kit, Set<String> scripts) throws IOException {
        Files.createDirectories(kit);
        for (String name : scripts) {
            Path script = Platform.isWindows()
                    ? Files.writeString(kit.resolve(name + ".cmd"), "@exit /b 0\r\n")
                    : Files.writeString(kit.resolve(name), "#!/bin/sh\n" + SCRIPTS.get(name) + "\n");
            FileAccess.CURRENT.setMode(script, "rwx------");
        }
    }

    /** Runs the actions of the kits in the scripts of these settings, and logs those that fail. */
    static List<FromHost.Finished> actions(HostSettings settings, String hostId) {
        Catalogue catalogue =
                Catalogue.of(settings, new Children(settings.work().resolve("output"), MarkedContext.hostMark(hostId)));
        TrackedResources tracked = new TrackedResources(settings, catalogue);
        Rights rights = new Rights();
        rights.leaseUntil(Boottime.nanos() + LONGEST.toNanos());
        List<FromHost.Finished> answers = new ArrayList<>();
        String id = settings.scripts().own().resolveSibling("pid").toString();
        var ownership = new Ownership(
                Optional.of(settings.node()), Optional.of(TAG), Optional.empty(), Ownership.Cause.SWITCHOVER);
        var facts = new ClusterFacts(ownership, Optional.empty(), Optional.empty());
        for (String kit : KITS) {
            for (KitAction action : ACTIONS) {
                var request = new ActionRequest(
                        answers.size(), TAG, id, kit, action, Map.of(), 1, 1, LONGEST.toMillis(), 0, 0, facts);
                var received = (ToHost.Start) Wire.toHost(Wire.line(new ToHost.Start(request)));
                var answer = new ActionRun(received.request(), settings, hostId, rights, tracked, Wire::line)
                        .perform(catalogue);
                answers.add((FromHost.Finished) Wire.fromHost(Wire.line(answer)));
                if (answer.outcome() != Outcome.OK && answer.outcome() != Outcome.HEALTHY) {
                    LOG.warn(
                            "the warm-up of {} has failed, so the first takeover may be slower: {}",
                            action.word(),
                            answer.reason());
                }
            }
            tracked.discard(TAG);
        }
        return answers;
    }
}

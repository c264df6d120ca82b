package io.genericark.kithost.host;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kithost.supervision.ServiceProcesses;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Warns of processes that a recovery has left stopped. A stopped daemon does not act on SIGTERM, so a restart puts a second one next to it.
 * The check then passes, while the first one still holds its sockets and takes requests. Thread-safe; reads the process table.
 */
final class StoppedProcesses {
    private final Map<String, List<Long>> byTag = new ConcurrentHashMap<>();

    /** Looks for such processes after a recover. Each check repeats the warning until they have ended or run again. */
    void warnAfter(ActionContext action) {
        KitAction kind = action.request().action();
        if (kind != KitAction.RECOVER && kind != KitAction.QUICK_CHECK) {
            return;
        }
        List<Long> candidates = kind == KitAction.RECOVER
                ? MarkedProcesses.carrying(MarkedContext.onThisNode(new ProcessMarker("ARK_TAG", action.tag())))
                : byTag.getOrDefault(action.tag(), List.of());
        List<Long> stopped =
                candidates.stream().filter(ProcessStat::isStopped).sorted().toList();
        if (stopped.isEmpty()) {
            byTag.remove(action.tag());
            return;
        }
        byTag.put(action.tag(), stopped);
        action.warn("recover has left stopped processes, which may still take requests and never answer them: "
                + String.join(", ", ServiceProcesses.names(stopped))
                + ". Next, on " + action.node() + ": kill -KILL "
                + stopped.stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }
}

package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import io.genericark.process.ProcessStat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The main processes that each resource of a kit had at its last healthy check. Thread-safe; reads the process table. */
final class MainProcesses {
    private final Map<String, List<Long>> whenHealthy = new ConcurrentHashMap<>();

    void remember(String tag) {
        whenHealthy.put(tag, current(tag));
    }

    /** Whether the resource had such processes, and none of them has ended or been stopped by a signal. */
    boolean areIntact(String tag) {
        List<Long> known = whenHealthy.getOrDefault(tag, List.of());
        return !known.isEmpty()
                && current(tag).containsAll(known)
                && known.stream().noneMatch(ProcessStat::isStopped);
    }

    private static List<Long> current(String tag) {
        return MarkedProcesses.roots(MarkedContext.onThisNode(new ProcessMarker("ARK_TAG", tag)));
    }
}

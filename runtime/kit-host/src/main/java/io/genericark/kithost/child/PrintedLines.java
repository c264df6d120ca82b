package io.genericark.kithost.child;

import io.genericark.api.KitContext;
import io.genericark.kitclient.protocol.KitAction;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Writes what programs print to the log of their action. An action that is repeated all the time logs only output that has changed. Thread-safe. */
final class PrintedLines {
    private static final int LAST_LINES = 200;
    private static final Set<KitAction> RARE =
            EnumSet.of(KitAction.RESTORE, KitAction.REMOVE, KitAction.RECOVER, KitAction.FENCE, KitAction.UNFOLLOW);

    private final Map<String, Integer> lastHashes = new ConcurrentHashMap<>();

    /** @param source tells the programs of one action apart */
    void log(KitContext ctx, KitAction action, String source, String text) {
        if (!RARE.contains(action)
                && !ctx.log().isTraceEnabled()
                && !isNew(ctx.tag() + " " + action + " " + source, text)) {
            return;
        }
        List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                .forEach(line -> ctx.log().info("{}", line));
    }

    private boolean isNew(String key, String text) {
        Integer before = text.isBlank() ? lastHashes.remove(key) : lastHashes.put(key, text.hashCode());
        return before == null || before != text.hashCode();
    }
}

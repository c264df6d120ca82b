package io.genericark.shell.lifekeeper;

import io.genericark.shell.migration.Draft;
import io.genericark.shell.migration.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Reads and translates the end of the display: the flags and the shutdown strategy of the machine that printed it. For one thread.
 *
 * <pre>
 * The following LifeKeeper flags are on:
 * confirmso!MACHINE
 * The shutdown strategy is set to: do not switchover.
 * </pre>
 */
final class MachineSettings {
    private static final String STRATEGY = "The shutdown strategy is set to:";
    /** Waits for a person before this machine takes over from the one that follows. */
    private static final String CONFIRM = "confirmso!";
    /** LifeKeeper's own transient flags, and the one that the shutdown strategy repeats. */
    private static final Pattern SILENT =
            Pattern.compile("!(action|nofailover|notarmode)!.*|!restore|shutdown_switchover");

    private final Map<String, Integer> flags = new LinkedHashMap<>();
    private boolean isInFlags;
    private int lastLine;
    /** Zero if the display ends before it. */
    private int strategyLine;

    private boolean switchesOver;

    /** Takes every line of the display, stripped. */
    void read(int number, String line) {
        if (line.isEmpty() || strategyLine > 0) {
            return;
        }
        lastLine = number;
        if (line.startsWith(STRATEGY)) {
            strategyLine = number;
            switchesOver = line.substring(STRATEGY.length()).strip().startsWith("switchover");
        } else if (line.startsWith("The following LifeKeeper") || line.equals("Shutdown Strategy")) {
            isInFlags = line.contains("flags");
        } else if (isInFlags) {
            List.of(line.split("\\s+", -1)).forEach(flag -> flags.putIfAbsent(flag, number));
        }
    }

    /**
     * Call it when the resources have their nodes.
     *
     * @param nodes the name here of each machine
     */
    void translate(Draft draft, String machine, Map<String, String> nodes) {
        flags.forEach((flag, line) -> {
            var failed = flag.startsWith(CONFIRM) ? nodes.get(flag.substring(CONFIRM.length())) : null;
            if (failed != null) {
                confirm(draft, flag, line, failed);
            } else if (!SILENT.matcher(flag).matches()) {
                draft.step(Step.review(
                        line, "Replace the flag " + flag + " if it is still needed: docs/guides/migrate.md#flags"));
            }
        });
        if (nodes.size() < 2) {
            return;
        }
        if (strategyLine > 0 && !switchesOver) {
            draft.step(Step.review(
                    strategyLine,
                    "Plan for a failover when " + machine
                            + " shuts down, which its shutdown strategy prevented: docs/guides/migrate.md#flags"));
        }
        var unknown = nodes.keySet().stream()
                .filter(each -> strategyLine == 0 || !each.equals(machine))
                .toList();
        draft.step(Step.review(
                lastLine,
                "Check the flags and the shutdown strategy of " + String.join(", ", unknown)
                        + ", which the file does not have: docs/guides/migrate.md#flags"));
    }

    private static void confirm(Draft draft, String flag, int line, String failed) {
        for (var resource : draft.resources()) {
            if (resource.nodes.containsKey(failed)) {
                resource.policies.put("failover", "ask");
            }
        }
        draft.remark(
                line,
                "the flag " + flag + " became failover=ask, which asks for every node, and also when a resource fails"
                        + " or a node stops");
        draft.step(Step.review(
                line,
                "If /etc/default/LifeKeeper changes CONFIRMSOTO or CONFIRMSODEF, set failover-timeout and"
                        + " failover-default to match: docs/guides/migrate.md#flags"));
    }
}

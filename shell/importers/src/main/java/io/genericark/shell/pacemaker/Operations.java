package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.List;
import java.util.Map;

/** The operations of a primitive as policies. */
final class Operations {
    private static final String TIMEOUT = "timeout";
    private static final String RESTORE_TIMEOUT = "restore-timeout";
    private static final String REMOVE_TIMEOUT = "remove-timeout";
    private static final String CHECK_TIMEOUT = "check-timeout";
    private static final String CHECK_INTERVAL = "check-interval";
    private static final List<String> TIMEOUTS = List.of(RESTORE_TIMEOUT, REMOVE_TIMEOUT, CHECK_TIMEOUT);

    /** Pacemaker's timeout for an operation that has none. */
    private static final long DEFAULT_MILLIS = 20_000;

    private final Cib cib;
    private final Map<String, Cib.Pair> defaults;

    Operations(Cib cib) {
        this.cib = cib;
        defaults = cib.defaults("op_defaults");
    }

    void remarkOnDefaults() {
        defaults.values().stream()
                .filter(pair -> !pair.name().equals(TIMEOUT))
                .forEach(pair ->
                        cib.remark(pair.line(), "default " + pair.name() + "=" + pair.value() + " of all operations"));
    }

    void translate(XmlElement primitive, TranslatedResource into) {
        var operations = cib.withTemplate(primitive).stream()
                .flatMap(each -> each.all("operations"))
                .flatMap(each -> cib.resolved(each).all("op"))
                .toList();
        var monitors = operations.stream()
                .filter(operation -> isMonitorOfOwner(operation, into))
                .toList();
        var regular = monitors.stream()
                .filter(monitor -> level(monitor).equals("0"))
                .findFirst()
                .or(() -> monitors.stream().findFirst());
        for (var operation : operations) {
            if (regular.filter(operation::equals).isPresent()) {
                regularCheck(operation, into);
            } else if (monitors.contains(operation)) {
                furtherCheck(operation, into);
            }
            operation(operation, into);
        }
        var timeout = defaults.get(TIMEOUT);
        if (timeout != null) {
            TIMEOUTS.forEach(policy -> time(timeout.line(), timeout.value(), policy, into));
        }
        recoverTimeout(into);
    }

    private void operation(XmlElement operation, TranslatedResource into) {
        var name = operation.get("name");
        switch (name) {
            case "start" -> time(operation.line(), value(operation, TIMEOUT), RESTORE_TIMEOUT, into);
            case "stop" -> time(operation.line(), value(operation, TIMEOUT), REMOVE_TIMEOUT, into);
            case "monitor", "promote", "demote", "notify" -> {
                // the checks, and parts of restore and remove
            }
            default -> cib.remark(operation, "operation " + name + " of " + into.tag);
        }
        var reaction = value(operation, "on-fail");
        if (!List.of("", "restart", "fence").contains(reaction)) {
            cib.remark(operation, "on-fail=" + reaction + " of the operation " + name + " of " + into.tag);
        }
    }

    /** Whether it is a monitor that recurs where the resource runs. Remarks on those that were meant to do something else. */
    private boolean isMonitorOfOwner(XmlElement operation, TranslatedResource of) {
        var interval = value(operation, "interval");
        var isProbe = interval.isEmpty() || Interval.millis(interval).orElse(-1) == 0;
        var role = value(operation, "role");
        if (!operation.get("name").equals("monitor") || isProbe || Role.of(role) == Role.UNPROMOTED) {
            return false;
        } else if (Cib.isFalse(value(operation, "enabled"))) {
            cib.remark(operation, "the monitor of " + of.tag + " is disabled, but every resource is checked here");
            return false;
        } else if (Role.of(role) == Role.STOPPED) {
            cib.remark(operation, "monitor of " + of.tag + " in the role " + role);
            return false;
        }
        return true;
    }

    private void regularCheck(XmlElement monitor, TranslatedResource into) {
        time(monitor.line(), value(monitor, "interval"), CHECK_INTERVAL, into);
        time(monitor.line(), value(monitor, TIMEOUT), CHECK_TIMEOUT, into);
        if (!level(monitor).equals("0") && into.kit.startsWith("ocf:")) {
            into.parameters.put("check-level", level(monitor));
        }
    }

    private void furtherCheck(XmlElement monitor, TranslatedResource into) {
        var interval = value(monitor, "interval");
        if (level(monitor).equals("0")) {
            cib.remark(monitor, "second monitor of " + into.tag + ", every " + interval);
        } else {
            time(monitor.line(), interval, "deep-check-interval", into);
        }
    }

    private String level(XmlElement monitor) {
        var level = cib.pairs(monitor, Cib.PARAMETERS).get("OCF_CHECK_LEVEL");
        return level == null ? "0" : level.value();
    }

    /** Pacemaker recovers by stop, start and monitor, each with its own timeout. The kit's default knows nothing of those. */
    private static void recoverTimeout(TranslatedResource resource) {
        if (resource.policies.containsKey(RESTORE_TIMEOUT) || resource.policies.containsKey(REMOVE_TIMEOUT)) {
            var millis = TIMEOUTS.stream()
                    .mapToLong(policy -> Interval.millis(resource.policies.getOrDefault(policy, ""))
                            .orElse(DEFAULT_MILLIS))
                    .sum();
            resource.policies.put("recover-timeout", Interval.text(millis));
        }
    }

    /** An attribute of the operation, which wins, or one of its meta attributes. */
    private String value(XmlElement operation, String name) {
        var meta = cib.pairs(operation, Cib.META).get(name);
        return operation.get(name, meta == null ? "" : meta.value());
    }

    private void time(int line, String text, String policy, TranslatedResource into) {
        if (text.isEmpty() || into.policies.containsKey(policy)) {
            return;
        }
        var millis = Interval.millis(text);
        if (millis.isPresent() && millis.getAsLong() > 0) {
            into.policies.put(policy, Interval.text(millis.getAsLong()));
        } else {
            cib.remark(line, "the time '" + text + "', for the policy " + policy + " of " + into.tag);
        }
    }
}

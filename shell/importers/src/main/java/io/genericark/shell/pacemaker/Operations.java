package io.genericark.shell.pacemaker;

import io.genericark.shell.migration.TranslatedResource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the operations of one primitive into policies. */
final class Operations {
    /** What runs the primitive after the import. It decides whose defaults apply where the CIB has no timeout or no monitor. */
    enum Runner {
        /** The same agent or unit, or a kit that does exactly its work, so Pacemaker's defaults apply. */
        SAME_AGENT,
        /** A kit that replaces the agent, so the kit's defaults apply. */
        OTHER_KIT
    }

    private static final String TIMEOUT = "timeout";
    private static final String START_DELAY = "start-delay";

    /** Pacemaker's timeout for an operation that has none. */
    private static final long DEFAULT_MILLIS = 20_000;

    /** The longest value of the policy {@code check-interval}. */
    private static final String NEVER = "366d";

    /** An operation, which may exist only by default. An attribute of its element wins against its meta attributes. */
    private record Operation(String name, @Nullable XmlElement element, int line, Attributes meta) {
        String get(String attribute) {
            var inherited = meta.get(attribute).orElse("");
            return element == null ? inherited : element.get(attribute, inherited);
        }

        void cover() {
            if (element != null) {
                element.cover();
            }
        }
    }

    private final Cib cib;
    private final XmlElement primitive;
    private final TranslatedResource into;
    private final List<Operation> operations;

    Operations(Cib cib, XmlElement primitive, TranslatedResource into) {
        this.cib = cib;
        this.primitive = primitive;
        this.into = into;
        operations = elements(cib, primitive).stream()
                .map(each -> operation(each.get("name"), each))
                .toList();
    }

    private Operation operation(String name, @Nullable XmlElement element) {
        var interval =
                element == null ? 0 : Interval.millis(element.get("interval")).orElse(0);
        var subject = cib.subject(primitive).during(name, interval);
        var own = cib.attributes(Cib.META, subject, Stream.ofNullable(element).toList());
        return new Operation(
                name,
                element,
                (element == null ? primitive : element).line(),
                own.then(cib.defaults("op_defaults", subject)));
    }

    private Operation named(String name) {
        for (var operation : operations) {
            if (operation.name().equals(name)) {
                return operation;
            }
        }
        return operation(name, null);
    }

    /** Reads the settings that say how Pacemaker ran a resource that something else runs here: a fence device, or a clone. */
    static void ignore(Cib cib, XmlElement primitive) {
        var known = Set.of(
                "name",
                "interval",
                "interval-origin",
                TIMEOUT,
                START_DELAY,
                "role",
                "enabled",
                "on-fail",
                "requires",
                "OCF_CHECK_LEVEL");
        for (var operation : elements(cib, primitive)) {
            known.forEach(operation::get);
            Stream.of(Cib.META, Cib.PARAMETERS)
                    .forEach(kind -> cib.attributes(kind, cib.subject(primitive), List.of(operation))
                            .ignore(known));
        }
    }

    private static List<XmlElement> elements(Cib cib, XmlElement primitive) {
        return cib.withTemplate(primitive).stream()
                .flatMap(each -> each.all("operations"))
                .flatMap(each -> cib.resolved(each).read().all("op"))
                .toList();
    }

    /** Pacemaker's default is to fence. */
    boolean blocksAfterFailedStop() {
        return !List.of("", "fence").contains(named("stop").get("on-fail"));
    }

    void translate(Runner runner) {
        var start = named("start");
        var stop = named("stop");
        var monitors = new ArrayList<Operation>();
        for (var operation : operations) {
            if (isMonitorOfOwner(operation)) {
                monitors.add(operation);
            } else if (operation.name().matches("monitor|promote|demote|notify") || isOnlyATimeout(operation)) {
                partOfAnother(operation);
            } else if (!operation.equals(start) && !operation.equals(stop)) {
                leaveOut(operation, "operation " + operation.name() + " of " + into.tag);
            }
        }
        var regular = monitors.stream()
                .filter(monitor -> level(monitor).equals("0"))
                .findFirst()
                .or(() -> monitors.stream().findFirst());
        regular.ifPresentOrElse(this::regularCheck, () -> withoutMonitor(runner));
        monitors.stream()
                .filter(monitor -> !regular.equals(Optional.of(monitor)))
                .forEach(this::furtherCheck);
        timeouts(runner, start, stop, regular.isPresent() ? regular.get() : named("monitor"), startDelay(regular));
        regular.ifPresent(this::onFailedMonitor);
        onFailedStart(start);
        remarkOnReaction(stop, "fence", "block");
        for (var operation : List.of(start, stop)) {
            Stream.of("role", "enabled").forEach(operation::get); // they count only for operations that recur
            if (millis(operation, START_DELAY).orElse(0) > 0) {
                cib.remark(operation.line(), "start-delay of the operation " + operation.name() + " of " + into.tag);
            }
        }
    }

    /** pcs copies these from the agent's meta-data. They run only on request, or with {@code allow-migrate}, which is reported. */
    private static boolean isOnlyATimeout(Operation operation) {
        return operation.name().matches("migrate_(to|from)|reload(-agent)?|methods")
                && Interval.millis(operation.get("interval")).orElse(0) == 0;
    }

    // ---- checks ---------------------------------------------------------------------------------------------------

    /** Whether an operation is a monitor that recurs where the resource runs. */
    private boolean isMonitorOfOwner(Operation operation) {
        var interval = operation.get("interval");
        var isProbe = interval.isEmpty() || Interval.millis(interval).orElse(-1) == 0;
        var role = operation.get("role");
        if (!operation.name().equals("monitor")
                || isProbe
                || Role.of(role) == Role.UNPROMOTED
                || Cib.isFalse(operation.get("enabled"))) {
            return false;
        } else if (Role.of(role) == Role.STOPPED) {
            cib.remark(operation.line(), "monitor of " + into.tag + " in the role " + role);
            return false;
        }
        return true;
    }

    private void regularCheck(Operation monitor) {
        millis(monitor, "interval").ifPresent(millis -> policy("check-interval", millis));
        if (!level(monitor).equals("0") && isOcf()) {
            into.parameters.put("check-level", level(monitor));
        } else if (into.kit.equals(FilesystemAgent.KIT)) {
            FilesystemAgent.checksAt(level(monitor), into);
        }
    }

    private void furtherCheck(Operation monitor) {
        if (level(monitor).equals("0") || into.policies.containsKey("deep-check-interval")) {
            leaveOut(monitor, "second monitor of " + into.tag + ", every " + monitor.get("interval"));
        } else if (into.kit.equals(FilesystemAgent.KIT)) {
            FilesystemAgent.checksAt(level(monitor), into);
            Stream.of(TIMEOUT, START_DELAY).forEach(monitor::get); // those of the regular check apply
        } else {
            millis(monitor, "interval").ifPresent(millis -> policy("deep-check-interval", millis));
            monitor.get(START_DELAY); // a deep check waits for its interval
        }
        remarkOnReaction(monitor, "restart");
    }

    private void withoutMonitor(Runner runner) {
        if (runner == Runner.OTHER_KIT) {
            cib.remark(primitive, into.tag + " has no monitor, but its kit checks it");
            return;
        }
        into.policies.put("check-interval", NEVER);
        tolerateFailures();
        cib.remark(primitive, into.tag + " has no monitor, so its policies leave a failure unnoticed here, too");
    }

    private void tolerateFailures() {
        into.policies.put("failures", Long.toString(Score.INFINITY));
        into.policies.put("unanswered", "0");
    }

    private String level(Operation monitor) {
        return cib.attributes(
                        Cib.PARAMETERS,
                        cib.subject(primitive),
                        Stream.ofNullable(monitor.element()).toList())
                .get("OCF_CHECK_LEVEL")
                .orElse("0");
    }

    // ---- times ----------------------------------------------------------------------------------------------------

    /** Translates a monitor's start delay. A unit is active as soon as it has started, so only an agent needs the delay. */
    private long startDelay(Optional<Operation> monitor) {
        var millis = monitor.map(each -> millis(each, START_DELAY).orElse(0)).orElse(0L);
        if (millis > 0 && isOcf()) {
            into.parameters.put(START_DELAY, Interval.text(millis));
            return millis;
        } else if (millis > 0) {
            monitor.ifPresent(
                    each -> cib.remark(each.line(), "start-delay of the operation " + each.name() + " of " + into.tag));
        }
        return 0;
    }

    /**
     * Derives the timeouts. A restore is a start and the first monitor, and a recovery is a stop before that; each of those
     * has its own timeout.
     */
    private void timeouts(Runner runner, Operation start, Operation stop, Operation monitor, long delay) {
        var starting = timeout(runner, start);
        var stopping = timeout(runner, stop);
        var checking = timeout(runner, monitor);
        var restoring = starting.orElse(DEFAULT_MILLIS) + delay + checking.orElse(DEFAULT_MILLIS);
        checking.ifPresent(millis -> policy("check-timeout", millis));
        starting.ifPresent(_ -> policy("restore-timeout", restoring));
        stopping.ifPresent(millis -> policy("remove-timeout", millis));
        if (starting.isPresent() || stopping.isPresent()) {
            policy("recover-timeout", stopping.orElse(DEFAULT_MILLIS) + restoring);
        }
    }

    private OptionalLong timeout(Runner runner, Operation operation) {
        var given =
                millis(operation, TIMEOUT).stream().filter(millis -> millis > 0).findFirst();
        return given.isEmpty() && runner == Runner.SAME_AGENT ? OptionalLong.of(DEFAULT_MILLIS) : given;
    }

    private OptionalLong millis(Operation operation, String attribute) {
        var text = operation.get(attribute);
        var millis = Interval.millis(text);
        if (millis.isEmpty() && !text.isEmpty()) {
            cib.remark(
                    operation.line(),
                    "the time '" + text + "' in the operation " + operation.name() + " of " + into.tag);
        }
        return millis;
    }

    // ---- reactions ------------------------------------------------------------------------------------------------

    private void onFailedMonitor(Operation monitor) {
        switch (monitor.get("on-fail")) {
            case "", "restart" -> {
                // as here
            }
            case "block", "ignore" -> {
                tolerateFailures();
                cib.remark(monitor.line(), reaction(monitor) + ": a failed check is only a warning here");
            }
            case "fence", "standby" -> {
                into.policies.put("local-recovery", "off");
                cib.remark(
                        monitor.line(),
                        reaction(monitor) + ": here only its own service leaves the node, which keeps running");
            }
            case "demote", "restart-container" -> cib.remark(monitor.line(), reaction(monitor));
            default -> holdForReaction(monitor);
        }
    }

    private void onFailedStart(Operation start) {
        switch (start.get("on-fail")) {
            case "", "restart" -> {
                // as here
            }
            case "fence", "standby", "ignore", "restart-container" -> cib.remark(start.line(), reaction(start));
            default -> holdForReaction(start);
        }
    }

    private void holdForReaction(Operation operation) {
        cib.draft.hold(
                List.of(into),
                operation.line(),
                "Decide whether " + into.tag + " may be started again after a failure: its " + operation.name()
                        + " has on-fail=" + operation.get("on-fail"));
    }

    private String reaction(Operation operation) {
        return "on-fail=" + operation.get("on-fail") + " of the operation " + operation.name() + " of " + into.tag;
    }

    /** Probes, the checks of a replica, and parts of restore and remove. */
    private void partOfAnother(Operation operation) {
        Stream.of(TIMEOUT, START_DELAY, "enabled").forEach(operation::get);
        level(operation);
        remarkOnReaction(operation, "restart");
    }

    private void remarkOnReaction(Operation operation, String... asHere) {
        var reaction = operation.get("on-fail");
        if (!reaction.isEmpty() && !List.of(asHere).contains(reaction)) {
            cib.remark(operation.line(), reaction(operation));
        }
    }

    private void leaveOut(Operation operation, String text) {
        cib.remark(operation.line(), text);
        operation.cover();
    }

    private boolean isOcf() {
        return into.kit.startsWith("ocf:");
    }

    private void policy(String name, long millis) {
        into.policies.put(name, Interval.text(millis));
    }
}

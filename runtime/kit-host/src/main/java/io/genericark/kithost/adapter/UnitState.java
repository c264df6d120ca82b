package io.genericark.kithost.adapter;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The state of a unit as {@code systemctl show} prints it, one {@code NAME=VALUE} per line. Source: systemctl(1) and
 * org.freedesktop.systemd1(5).
 *
 * @param id the unit's full name
 * @param load {@code loaded}, {@code not-found}, {@code masked}, {@code bad-setting} or {@code error}
 * @param active {@code active}, {@code reloading}, <code>inactive</code>, {@code failed}, {@code activating}, {@code deactivating} ...
 * @param sub the unit type's own word, such as {@code running} or {@code exited}
 * @param result of a service: {@code success}, {@code exit-code}, {@code signal} ...; empty for a unit without one
 * @param restarts how often systemd has restarted it by itself
 * @param mainPid of a service; empty when there is none
 * @param unitFile whether it is enabled; empty when it has no file
 * @param triggers sockets, timers, paths and automounts that start it
 * @param triggered what it starts as a socket, timer, path or automount
 * @param wantedBy units whose start starts it
 * @param parts units that stop and restart with it, each by a job of its own
 * @param watchdog its {@code WatchdogSec} as systemd prints it, while it runs
 */
record UnitState(
        String id,
        String load,
        String active,
        String sub,
        String result,
        UnitRestarts restarts,
        String mainPid,
        String unitFile,
        List<String> triggers,
        List<String> triggered,
        List<String> wantedBy,
        List<String> parts,
        String watchdog) {

    /** The properties to request. */
    static final String PROPERTIES = "Id,LoadState,ActiveState,SubState,MainPID,Result,UnitFileState,"
            + "NRestarts,StartLimitBurst,StartLimitIntervalUSec,TriggeredBy,Triggers,WantedBy,RequiredBy,BoundBy,ConsistsOf,WatchdogUSec";

    /** Parses the output for several units, which are separated by an empty line. */
    static List<UnitState> readAll(String shown) {
        return Arrays.stream(shown.strip().split("\n\\s*\n", -1))
                .map(UnitState::read)
                .toList();
    }

    static Map<String, String> properties(String shown) {
        Map<String, String> values = new HashMap<>();
        shown.lines().forEach(line -> {
            int at = line.indexOf('=');
            if (at > 0) {
                values.put(line.substring(0, at), line.substring(at + 1).strip());
            }
        });
        return values;
    }

    /** Parses the output for one unit; missing properties are empty. */
    static UnitState read(String shown) {
        Map<String, String> values = properties(shown);
        String pid = values.getOrDefault("MainPID", "");
        return new UnitState(
                values.getOrDefault("Id", ""),
                values.getOrDefault("LoadState", ""),
                values.getOrDefault("ActiveState", ""),
                values.getOrDefault("SubState", ""),
                values.getOrDefault("Result", ""),
                UnitRestarts.read(values),
                pid.equals("0") ? "" : pid,
                values.getOrDefault("UnitFileState", ""),
                names(values, "TriggeredBy"),
                names(values, "Triggers"),
                names(values, "WantedBy", "RequiredBy", "BoundBy"),
                names(values, "ConsistsOf"),
                values.getOrDefault("WatchdogUSec", "0"));
    }

    static List<String> names(Map<String, String> values, String... properties) {
        return Stream.of(properties)
                .flatMap(name -> Stream.of(values.getOrDefault(name, "").split(" ", -1)))
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    boolean isKnown() {
        return !active.isEmpty();
    }

    /** Whether the unit runs, also while it reloads its configuration. */
    boolean isActive() {
        return active.equals("active") || active.equals("reloading");
    }

    /** Whether it runs without a main process, as services of init scripts do. */
    boolean isHeadless() {
        return sub.equals("running") && mainPid.isEmpty();
    }

    /** Whether it is a service with processes, and systemd would not notice that they hang. */
    boolean missesHangs() {
        return id.endsWith(".service") && !isExited() && (watchdog.equals("0") || watchdog.equals("infinity"));
    }

    /** Whether the unit is active without a process. */
    boolean isExited() {
        return isActive() && sub.equals("exited");
    }

    /** Whether the unit is stopped, with or without a failure. */
    boolean isOut() {
        return active.equals("inactive") || isFailed();
    }

    boolean isFailed() {
        return active.equals("failed");
    }

    /** Whether the unit has ended by itself, and systemd is about to start it again. */
    boolean isRestarting() {
        return sub.contains("auto-restart");
    }

    /** Whether the unit is changing to another state. */
    boolean isChanging() {
        return isKnown() && !isActive() && !isOut();
    }

    /** Whether the unit is enabled, for the next boot only or permanently. */
    boolean isEnabled() {
        return unitFile.startsWith("enabled");
    }

    /** Whether it only groups other units and runs nothing itself, like Debian's {@code postgresql.service}. */
    boolean isWrapper() {
        return isExited() && !parts.isEmpty();
    }

    /** The state as text, such as {@code failed (failed, result exit-code)}, with the start limit if that is why the unit does not run. */
    String words() {
        List<String> more = new ArrayList<>(List.of(sub));
        if (!result.isEmpty() && !result.equals("success")) {
            more.add("result " + result);
        }
        if (!mainPid.isEmpty()) {
            more.add("pid " + mainPid);
        }
        if (restarts.count() > 0) {
            more.add("restarts " + restarts.count());
        }
        return active + " (" + String.join(", ", more) + ")" + startLimit();
    }

    private String startLimit() {
        boolean isReached = result.equals("start-limit-hit") || restarts.areUsedUp();
        return isFailed() && isReached ? ", and systemd has given up: its start limit is " + restarts.limit() : "";
    }

    /**
     * How often systemd has restarted a service by itself ({@code Restart=}), and the start limit, beyond which it gives up. Source:
     * systemd.unit(5).
     *
     * @param count since the last start by a command; 0 for a unit that is not a service
     * @param burst how many starts are allowed in the interval; 0 for any number
     * @param interval as systemd prints it, such as {@code 10s}
     */
    record UnitRestarts(int count, int burst, String interval) {

        /** Reads the properties of {@code systemctl show}; a missing one counts as zero restarts so far, or as no limit. */
        static UnitRestarts read(Map<String, String> properties) {
            String interval = properties.getOrDefault("StartLimitIntervalUSec", "0");
            int burst = interval.equals("0") ? 0 : number(properties, "StartLimitBurst");
            return new UnitRestarts(number(properties, "NRestarts"), burst, interval);
        }

        private static int number(Map<String, String> properties, String name) {
            String text = properties.getOrDefault(name, "");
            return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
        }

        /** Whether the limit keeps systemd from another restart. The result of such a unit is still that of its last failure. */
        boolean areUsedUp() {
            return burst > 0 && count >= burst;
        }

        /** The limit and the settings behind it. */
        String limit() {
            return burst + " starts in " + interval + " (StartLimitBurst, StartLimitIntervalSec)";
        }
    }
}

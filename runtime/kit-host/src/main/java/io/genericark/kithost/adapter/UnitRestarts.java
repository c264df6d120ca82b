package io.genericark.kithost.adapter;

import java.util.Map;

/**
 * How often systemd has restarted a service by itself ({@code Restart=}), and the start limit, beyond which it gives up. Source:
 * systemd.unit(5).
 *
 * @param count since the last start by a command; 0 for a unit that is not a service
 * @param burst how many starts are allowed in the interval; 0 for any number
 * @param interval as systemd prints it, such as {@code 10s}
 */
record UnitRestarts(int count, int burst, String interval) {

    /** Reads the properties of {@code systemctl show}; missing ones mean no restart and no limit. */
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

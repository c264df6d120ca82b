package io.genericark.alert;

import java.util.Locale;

/** How a destination is reached. */
public enum DestinationType {
    MAIL("to"),
    WEBHOOK("url"),
    COMMAND("command"),
    SNS("topic"),
    SNMP("host");

    private final String address;

    DestinationType(String address) {
        this.address = address;
    }

    /** The name of the setting that holds the destination's address. It is the only one without a default. */
    public String address() {
        return address;
    }

    /** The name in lower case, as it is written in the configuration. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

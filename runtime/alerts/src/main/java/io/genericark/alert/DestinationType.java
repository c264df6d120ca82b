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

    /** The one setting that has no default. */
    public String address() {
        return address;
    }

    /** As people write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

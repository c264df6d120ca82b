package io.genericark.alert;

import com.typesafe.config.Config;
import java.util.Arrays;
import java.util.Optional;

/** The format of the payload that is posted to a webhook. */
public enum WebhookFormat {
    JSON,
    TEXT,
    SLACK,
    TEAMS,
    PAGERDUTY;

    /** The format that a webhook's settings name; empty if it is unknown. */
    public static Optional<WebhookFormat> of(Config settings) {
        return Arrays.stream(values())
                .filter(each -> each.name().equalsIgnoreCase(settings.getString("format")))
                .findFirst();
    }

    boolean isForPeople() {
        return this != JSON && this != PAGERDUTY;
    }
}

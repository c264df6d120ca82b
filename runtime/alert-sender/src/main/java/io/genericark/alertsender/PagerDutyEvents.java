package io.genericark.alertsender;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertJson;
import io.genericark.messages.Language;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Alerts as events of PagerDuty's Events API v2. Pure. */
final class PagerDutyEvents {
    private static final int LONGEST_SUMMARY = 1_024;

    private PagerDutyEvents() {}

    /**
     * The events for an alert. PagerDuty drops a {@code resolve} for an alert that it does not know, so an end without a
     * beginning triggers one first.
     */
    static List<String> of(Alert alert, Language language, String routingKey) {
        var trigger = event("trigger", alert, routingKey)
                .set("payload", payload(alert, language))
                .toString();
        var resolve = event("resolve", alert, routingKey).toString();
        return switch (alert.state()) {
            case BEGUN -> List.of(trigger);
            case ENDED -> alert.announced() ? List.of(resolve) : List.of(trigger, resolve);
        };
    }

    /** The common fields of an event. The dedup key includes the cluster, because clusters may share a routing key and have similar ids. */
    private static ObjectNode event(String action, Alert alert, String routingKey) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("routing_key", routingKey)
                .put("event_action", action)
                .put("dedup_key", alert.cluster() + "/" + alert.id());
    }

    private static ObjectNode payload(Alert alert, Language language) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("summary", Delivery.cut(alert.text(language), LONGEST_SUMMARY))
                .put("source", alert.cluster())
                .put("severity", alert.severity().name().toLowerCase(Locale.ROOT))
                .put("timestamp", Instant.ofEpochMilli(alert.atMillis()).toString())
                .put("component", alert.subject())
                .put("class", alert.kind().word())
                .set("custom_details", JsonMapper.shared().readTree(AlertJson.document(alert, language)));
    }
}

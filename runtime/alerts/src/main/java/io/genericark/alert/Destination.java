package io.genericark.alert;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.genericark.api.KitException;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.Severity;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.kitclient.secrets.SecretParameters;
import io.genericark.messages.Language;
import io.genericark.text.Passwords;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Somebody who gets alerts.
 *
 * @param severity the least severity of what it gets
 * @param kinds what it gets; empty for everything
 * @param testInterval after this long without a delivery it gets a test message; zero for never
 * @param unprotectedAfter it is told of a service that has not been protected for this long; zero for never
 * @param language of the text for people
 * @param settings those of its type, complete; secrets are names
 */
public record Destination(
        String name,
        DestinationType type,
        Severity severity,
        Set<AlertKind> kinds,
        Duration testInterval,
        Duration unprotectedAfter,
        Language language,
        Config settings) {
    static final String TEST_INTERVAL = "test-interval";
    static final String UNPROTECTED_AFTER = "unprotected-after";

    public Destination {
        kinds = Set.copyOf(kinds);
    }

    /** Whether its filters let this pass. An alert about protection never does: it names its destination, which has chosen its time. */
    public boolean wants(AlertKind kind, Severity level) {
        return kind != AlertKind.UNPROTECTED
                && level.compareTo(severity) >= 0
                && (kinds.isEmpty() || kinds.contains(kind));
    }

    /**
     * Whether people read this destination, and so get summaries instead of a flood. A program pairs beginnings and ends by
     * their ids, so it gets every alert.
     */
    boolean isForPeople() {
        return switch (type) {
            case MAIL -> true;
            case WEBHOOK ->
                WebhookFormat.of(settings).filter(WebhookFormat::isForPeople).isPresent();
            case COMMAND, SNS, SNMP -> false;
        };
    }

    public boolean isTested() {
        return !testInterval.isZero();
    }

    /** The message that this destination cannot be reached. */
    public Message unreached() {
        return Message.of(MessageId.DESTINATION_UNREACHED, name);
    }

    /** The destination's address for display, without what may be secret in it: of a webhook's URL, only the host. */
    public String address() {
        var text = String.join(" ", texts(type.address()));
        if (type != DestinationType.WEBHOOK || Passwords.secretIn(text).isPresent()) {
            return text;
        }
        try {
            return String.valueOf(URI.create(text).getHost());
        } catch (IllegalArgumentException e) {
            return "not a URL";
        }
    }

    private Collection<String> texts(String setting) {
        return settings.getValue(setting).unwrapped() instanceof Collection<?> list
                ? list.stream().map(String::valueOf).toList()
                : Set.of(settings.getString(setting));
    }

    /** What is wrong with the secrets that it needs on this node. */
    public Collection<KitException> problems(Path secretsDir) {
        return new SecretParameters(parameters(), secretsDir).problems().values();
    }

    /** The destination's settings with the secrets filled in, which are masked from now on. Blocks on the disk. */
    public Config withSecrets(Path secretsDir, Masking masking) throws KitException {
        var given = parameters();
        var complete = settings;
        for (var value : new SecretParameters(given, secretsDir).read(masking).entrySet()) {
            if (!value.getValue().equals(given.get(value.getKey()))) {
                complete = complete.withValue(value.getKey(), ConfigValueFactory.fromAnyRef(value.getValue()));
            }
        }
        return complete;
    }

    private Map<String, String> parameters() {
        var parameters = new TreeMap<String, String>();
        settings.entrySet()
                .forEach(setting -> parameters.put(
                        setting.getKey(), String.valueOf(setting.getValue().unwrapped())));
        return parameters;
    }
}

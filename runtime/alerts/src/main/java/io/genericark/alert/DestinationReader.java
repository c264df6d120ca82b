package io.genericark.alert;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.genericark.config.FurtherFile;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.messages.Language;
import io.genericark.text.Passwords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the destinations of one file, one after the other. */
final class DestinationReader {
    private static final Config KNOWN =
            ConfigFactory.parseResources(DestinationReader.class, "/io/genericark/alert/destinations.conf");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");
    private static final int MOST = 16;
    private static final String ROUTING_KEY = "routing-key";
    private static final Duration SHORTEST_TIME = Duration.ofMinutes(1);
    private static final Set<String> SECRET =
            Set.of("password", "auth-password", "privacy-password", "signing-key", ROUTING_KEY);

    private final FurtherFile file;
    private final List<Destination> found = new ArrayList<>();

    DestinationReader(FurtherFile file) {
        this.file = file;
    }

    /** The settings of a type with their default values. */
    static ConfigObject defaults(DestinationType type) {
        return KNOWN.getObject(type.word());
    }

    List<Destination> found() {
        return List.copyOf(found);
    }

    void read(ConfigValue value) {
        if (!(value instanceof ConfigObject written)) {
            file.error(
                    value.origin(),
                    Message.of("a destination is not in braces"),
                    Message.of("it has several settings"),
                    Message.of("write { type = mail, to = \"ops@example.com\" }"));
            return;
        }
        choice(written, "type", Arrays.asList(DestinationType.values()), DestinationType::word)
                .ifPresentOrElse(type -> read(written, type), () -> noType(written));
    }

    private void noType(ConfigObject written) {
        if (!written.containsKey("type")) {
            file.error(
                    written.origin(),
                    Message.of("a destination has no {}", "type"),
                    Message.of(
                            "valid types are {}",
                            words(Arrays.asList(DestinationType.values()), DestinationType::word)),
                    Message.of("set {}", "type"));
        }
    }

    private void read(ConfigObject written, DestinationType type) {
        var ofType = defaults(type);
        file.requireKnown(written, KNOWN.getObject("any").withFallback(ofType));
        var settings = new TreeMap<String, ConfigValue>();
        written.forEach((key, value) -> {
            var byDefault = ofType.get(key);
            if (byDefault != null) {
                check(key, value, byDefault.valueType());
                settings.put(key, value);
            }
        });
        if (!written.containsKey(type.address())) {
            file.error(
                    written.origin(),
                    Message.of("a destination has no {}", type.address()),
                    Message.of("it is of type {}", type.word()),
                    Message.of("set {}", type.address()));
        }
        var complete = ConfigValueFactory.fromMap(settings).withFallback(ofType).toConfig();
        if (type == DestinationType.WEBHOOK && isPagerDuty(written) && !written.containsKey(ROUTING_KEY)) {
            file.error(
                    written.origin(),
                    Message.of("a destination has no {}", ROUTING_KEY),
                    Message.of("its format is pagerduty"),
                    Message.of("set {}", ROUTING_KEY));
        }
        var kinds = kinds(written);
        if (kinds.contains(AlertKind.UNPROTECTED) && !written.containsKey(Destination.UNPROTECTED_AFTER)) {
            file.error(
                    written.origin(),
                    Message.of("a destination has no {}", Destination.UNPROTECTED_AFTER),
                    Message.of("it takes the kind {}", AlertKind.UNPROTECTED.word()),
                    Message.of("set {}", Destination.UNPROTECTED_AFTER));
        }
        found.add(new Destination(
                name(written, type),
                type,
                choice(written, "severity", Arrays.asList(Severity.values()), DestinationReader::word)
                        .orElse(Severity.WARNING),
                kinds,
                time(
                        written,
                        Destination.TEST_INTERVAL,
                        Message.of("write a time such as 24h, or 0 for no test messages")),
                time(
                        written,
                        Destination.UNPROTECTED_AFTER,
                        Message.of("write a time such as 30m, or 0 for no such alerts")),
                choice(written, "language", Arrays.asList(Language.values()), Language::code)
                        .orElse(Language.ENGLISH),
                complete));
    }

    private static boolean isPagerDuty(ConfigObject written) {
        var format = written.get("format");
        return format != null && WebhookFormat.PAGERDUTY.name().equalsIgnoreCase(String.valueOf(format.unwrapped()));
    }

    private static String word(Severity severity) {
        return severity.name().toLowerCase(Locale.ROOT);
    }

    /** A destination's name. One without a name is named after its type, with a number if that is taken. */
    private String name(ConfigObject written, DestinationType type) {
        var taken = found.stream().map(Destination::name).collect(Collectors.toSet());
        var given = written.get("name");
        var name = given == null
                ? Stream.iterate(1, i -> i + 1)
                        .map(i -> i == 1 ? type.word() : type.word() + "-" + i)
                        .filter(free -> !taken.contains(free))
                        .findFirst()
                        .orElseThrow()
                : String.valueOf(given.unwrapped());
        if (!NAME.matcher(name).matches()) {
            file.error(
                    written.origin(),
                    Message.of("'{}' cannot be the name of a destination", name),
                    Message.of("a name has 1-32 letters, digits, '.', '_' or '-'"),
                    Message.of("choose another one"));
        } else if (taken.contains(name)) {
            file.error(
                    written.origin(),
                    Message.of("two destinations are called {}", name),
                    Message.of("names are unique"),
                    Message.of("rename one of them"));
        } else if (taken.size() == MOST) {
            file.error(
                    written.origin(),
                    Message.of("there are more than {} destinations", MOST),
                    Message.of("nodes tell each other what each of them has got"),
                    Message.of("use a mailing list or a command"));
        }
        return name;
    }

    private Set<AlertKind> kinds(ConfigObject written) {
        var all =
                Arrays.stream(AlertKind.values()).filter(AlertKind::canBeChosen).toList();
        var value = written.get("kinds");
        var values = value instanceof ConfigList list
                ? List.copyOf(list)
                : Stream.ofNullable(value).toList();
        var kinds = new TreeSet<AlertKind>();
        values.forEach(each -> choice(each, "kinds", all, AlertKind::word).ifPresent(kinds::add));
        return kinds;
    }

    /** Reads a time of at least a minute; zero when it is not set. */
    private Duration time(ConfigObject written, String key, Message advice) {
        var value = written.get(key);
        if (value == null) {
            return Duration.ZERO;
        }
        Message why;
        try {
            var interval = written.toConfig().getDuration(key);
            if (interval.isZero() || interval.compareTo(SHORTEST_TIME) >= 0) {
                return interval;
            }
            why = Message.of("it must be at least a minute, and a number without a unit means milliseconds");
        } catch (ConfigException e) {
            why = Message.of("this is no duration");
        }
        file.error(value.origin(), Message.of("{} is {}", key, "'" + value.unwrapped() + "'"), why, advice);
        return Duration.ZERO;
    }

    /** Reads a setting that must be one of {@code all}; empty when it is not set. */
    private <T> Optional<T> choice(ConfigObject written, String key, List<T> all, Function<T, String> word) {
        return Optional.ofNullable(written.get(key)).flatMap(value -> choice(value, key, all, word));
    }

    private <T> Optional<T> choice(ConfigValue value, String key, List<T> all, Function<T, String> word) {
        var text = String.valueOf(value.unwrapped()).strip();
        var chosen = all.stream()
                .filter(each -> word.apply(each).equalsIgnoreCase(text))
                .findFirst();
        if (chosen.isEmpty()) {
            file.error(
                    value.origin(),
                    Message.of("{} is {}", key, "'" + text + "'"),
                    Message.of("valid values are {}", words(all, word)),
                    Message.of("choose one of them"));
        }
        return chosen;
    }

    private static <T> String words(List<T> all, Function<T, String> word) {
        return all.stream().map(word).collect(Collectors.joining(", "));
    }

    /** @param like the type of the default value */
    private void check(String key, ConfigValue value, ConfigValueType like) {
        var one = value.atKey(key);
        try {
            var _ = switch (like) {
                case BOOLEAN -> one.getBoolean(key);
                case NUMBER -> one.getInt(key);
                case LIST -> value.valueType() == ConfigValueType.LIST ? one.getStringList(key) : one.getString(key);
                case STRING -> one.getString(key);
                case NULL, OBJECT -> one.getObject(key);
            };
        } catch (ConfigException e) {
            file.error(
                    value.origin(), Message.of("{} cannot be read", key), Message.of(e), Message.of("fix its value"));
            return;
        }
        var text = Objects.toString(value.unwrapped(), "");
        if (text.isBlank()) {
            file.error(
                    value.origin(),
                    Message.of("{} is empty", key),
                    Message.of("this is no value"),
                    Message.of("set it, or delete the line"));
        } else if (SECRET.contains(key) && Passwords.secretIn(text).isEmpty()) {
            file.error(
                    value.origin(),
                    Message.of("{} is not the name of a secret", key),
                    Message.of("secrets are in files of their own, which only the node can read"),
                    Message.of("write it into a file of ark.kits.secrets-dir, and here {} = \"secret:FILE\"", key));
        }
    }
}

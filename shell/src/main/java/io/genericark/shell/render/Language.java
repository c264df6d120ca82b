package io.genericark.shell.render;

import io.genericark.core.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The language of text for people. The catalogue {@code ja.json} maps English templates to Japanese ones, in which {@code {2}} is the second
 * value. What it lacks stays English: the words of kits and of the operating system, for example.
 */
public enum Language {
    ENGLISH,
    JAPANESE;

    private static final Pattern PLACE = Pattern.compile("\\{[1-9]?\\}");
    private static final Pattern JAPANESE_LOCALE = Pattern.compile("ja(_JP)?\\.utf-?8", Pattern.CASE_INSENSITIVE);

    /** Read on first use. */
    private static final class Catalogue {
        static final Map<String, String> JAPANESE =
                JsonMapper.shared().readValue(catalogue(), new TypeReference<>() {});
    }

    /** As gettext chooses it. Output is UTF-8, so a Japanese locale with another encoding gets English. */
    public static Language of(Map<String, String> environment) {
        var locale = Stream.of("ARK_LOCALE", "LC_ALL", "LC_MESSAGES", "LANG")
                .map(name -> environment.getOrDefault(name, ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("C");
        var preferred = environment.getOrDefault("LANGUAGE", "");
        var localeDecides = preferred.isEmpty() || locale.equals("C") || locale.equals("POSIX");
        var isJapanese = localeDecides ? JAPANESE_LOCALE.matcher(locale).matches() : preferred.matches("ja([_:].*)?");
        return isJapanese ? JAPANESE : ENGLISH;
    }

    /** The catalogue as JSON. */
    public static byte[] catalogue() {
        try (var in = Objects.requireNonNull(Language.class.getResourceAsStream("ja.json"))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the message catalogue", e);
        }
    }

    public String text(String template, @Nullable Object... values) {
        return text(Message.of(template, values));
    }

    public String text(Message message) {
        if (this == ENGLISH) {
            return message.text();
        }
        var translated = Catalogue.JAPANESE.get(message.template());
        var values = message.values().stream().map(this::value).toList();
        if (translated == null) {
            return Message.of(message.template(), values.toArray()).text();
        }
        var next = new AtomicInteger();
        return PLACE.matcher(translated).replaceAll(place -> {
            var index = place.group().equals("{}")
                    ? next.getAndIncrement()
                    : place.group().charAt(1) - '1';
            return Matcher.quoteReplacement(index < values.size() ? values.get(index) : place.group());
        });
    }

    /** A single word may be the name of a resource or node, which must stay as it is. */
    private String value(Message value) {
        return value.values().isEmpty() && value.template().indexOf(' ') < 0 ? value.template() : text(value);
    }
}

package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The language of text for people. The catalogue {@code ja.json} maps the name of each {@link MessageId}, and every other English template,
 * to a Japanese template, in which {@code {2}} is the second value. A literal is never translated, and a template that the catalogue lacks
 * stays English. Only a text that has arrived without its template goes to the {@link MessageParser}.
 */
public enum Language {
    ENGLISH,
    JAPANESE;

    private static final Pattern PLACE = Pattern.compile("\\{[1-9]?\\}");
    /** A place, or the punctuation between two ways in a template of advice. What follows "then" is a step of the same way. */
    private static final Pattern PLACE_OR_NEXT_WAY =
            Pattern.compile("(" + PLACE + ")|; (?!then )|, (?=or:? \\{)|。(?=.)|、(?=または)");

    private static final Pattern JAPANESE_LOCALE = Pattern.compile("ja(_JP)?\\.utf-?8", Pattern.CASE_INSENSITIVE);

    /** Holds the translations, which are read on first use. */
    private static final class Catalogue {
        static final Map<String, String> JAPANESE = byEnglishTemplate();

        private static Map<String, String> byEnglishTemplate() {
            var translations =
                    JsonMapper.shared().readValue(resource("ja.json"), new TypeReference<HashMap<String, String>>() {});
            for (var id : MessageId.values()) {
                var translation = translations.remove(id.name());
                if (translation != null) {
                    translations.put(id.template(), translation);
                }
            }
            return translations;
        }
    }

    /** Holds the parser, which is built on first use: most messages come with their templates. */
    private static final class Parser {
        static final MessageParser ENGLISH = new MessageParser(Catalogue.JAPANESE.keySet());
    }

    /**
     * The language of this environment, chosen as gettext does. Output is UTF-8, so a Japanese locale with another encoding gets English.
     */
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

    /** The code of the language in ISO 639-1. */
    public String code() {
        return this == JAPANESE ? "ja" : "en";
    }

    /** The Japanese templates by their English ones, as JSON. */
    public static byte[] catalogue() {
        return JsonMapper.shared().writeValueAsBytes(Catalogue.JAPANESE);
    }

    static byte[] resource(String name) {
        try (var in = Objects.requireNonNull(Language.class.getResourceAsStream(name), name)) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name, e);
        }
    }

    public String text(String template, @Nullable Object... values) {
        return text(Message.dynamic(template, values));
    }

    public String text(Message message) {
        return this == ENGLISH ? message.text() : japanese(message);
    }

    /** An advice with a line for each way that it offers. Only ark's templates are divided, never a value or the words of a kit. */
    public List<String> ways(Message advice) {
        if (advice.values().isEmpty()) {
            return List.of(text(advice));
        }
        var message = this == ENGLISH ? advice : translated(advice).orElse(advice);
        var ways = new ArrayList<>(List.of(new StringBuilder()));
        var next = new AtomicInteger();
        var marks = PLACE_OR_NEXT_WAY.matcher(message.template());
        while (marks.find()) {
            marks.appendReplacement(ways.getLast(), "");
            var place = marks.group(1);
            if (place == null) {
                ways.add(new StringBuilder());
            } else {
                var index = index(place, next);
                var value =
                        index < message.values().size() ? ways(message.values().get(index)) : List.of(place);
                ways.getLast().append(value.getFirst());
                value.stream().skip(1).map(StringBuilder::new).forEach(ways::add);
            }
        }
        marks.appendTail(ways.getLast());
        return ways.stream().map(StringBuilder::toString).toList();
    }

    /** Translates a text that ark has put together itself, and that begins with no words of a kit or a user. */
    public String ownText(String text) {
        return this == ENGLISH ? text : japanese(Parser.ENGLISH.parseOwn(text));
    }

    /** The English templates that have a translation. */
    static Set<String> templates() {
        return Catalogue.JAPANESE.keySet();
    }

    /** The Japanese template with its values. The longest template wins, because the parts of a sentence translate badly one by one. */
    private static Optional<Message> translated(Message message) {
        for (var form : message.forms().reversed()) {
            var template = Catalogue.JAPANESE.get(form.template());
            if (template != null) {
                return Optional.of(new Message(template, form.values()));
            }
        }
        return Optional.empty();
    }

    private static String japanese(Message message) {
        if (message.isLiteral() || message.isEmpty()) {
            return message.template();
        }
        var translated = translated(message);
        if (translated.isPresent()) {
            return filled(translated.get().template(), translated.get().values());
        }
        return message.values().isEmpty()
                        && !Message.unstructured(message.template()).isLiteral()
                ? japanese(Parser.ENGLISH.parse(message.template()))
                : message.filled(Language::japanese);
    }

    private static String filled(String translated, List<Message> values) {
        var next = new AtomicInteger();
        return PLACE.matcher(translated).replaceAll(place -> {
            var index = index(place.group(), next);
            return Matcher.quoteReplacement(index < values.size() ? japanese(values.get(index)) : place.group());
        });
    }

    private static int index(String place, AtomicInteger next) {
        return place.equals("{}") ? next.getAndIncrement() : place.charAt(1) - '1';
    }
}

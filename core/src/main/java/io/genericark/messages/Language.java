package io.genericark.messages;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * The language of text for people. The catalogue {@code ja.json} maps English templates to Japanese ones, in which {@code {2}} is the second
 * value. A text without values is {@linkplain MessageParser searched for templates}. What the catalogue lacks stays English: the words of
 * kits and of the operating system, for example. {@linkplain UserTexts What a user has typed} is never translated.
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

    /** Built on first use: most messages come with their templates. */
    private static final class Parser {
        static final MessageParser ENGLISH = new MessageParser(Catalogue.JAPANESE.keySet());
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

    /** As in ISO 639-1. */
    public String code() {
        return this == JAPANESE ? "ja" : "en";
    }

    /** The catalogue as JSON. */
    public static byte[] catalogue() {
        return Resources.read("ja.json");
    }

    public String text(String template, @Nullable Object... values) {
        return text(Message.of(template, values));
    }

    public String text(Message message) {
        if (this == ENGLISH) {
            return message.text();
        }
        var typed = new UserTexts();
        return typed.restore(japanese(structured(LegacyTexts.worded(typed.hide(message)))));
    }

    /** A text that ark has put together itself, and that begins with no words of a kit or a user. */
    public String ownText(String text) {
        if (this == ENGLISH) {
            return text;
        }
        var typed = new UserTexts();
        return typed.restore(japanese(Parser.ENGLISH.parseOwn(typed.hide(text))));
    }

    /** The English templates that have a translation. */
    static Set<String> templates() {
        return Catalogue.JAPANESE.keySet();
    }

    /** The message, with the templates that are in its texts. */
    private static Message structured(Message given) {
        var message = WholeSentences.of(given, templates());
        var isKnown = Catalogue.JAPANESE.containsKey(message.template());
        if (!isKnown && message.values().stream().allMatch(Language::isName)) {
            return message.template().indexOf(' ') < 0 ? message : Parser.ENGLISH.parse(message.text());
        }
        return new Message(
                message.template(),
                message.values().stream()
                        .map(value -> isName(value) ? value : structured(value))
                        .toList());
    }

    private static String japanese(Message message) {
        return japanese(message, false);
    }

    /** @param isDetail true within a sentence that is translated, which may quote the words of a kit */
    private static String japanese(Message message, boolean isDetail) {
        var translated = Catalogue.JAPANESE.get(message.template());
        var hasDetails =
                isDetail || (translated != null && message.values().size() > 1 && !Connectives.isConnective(message));
        var values = message.values().stream()
                .map(value -> isName(value) ? value.template() : japanese(value, hasDetails))
                .toList();
        if (!isDetail && Connectives.followsEnglish(message, values)) {
            return message.text();
        }
        if (translated == null || Connectives.precedesEnglish(message, values)) {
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
    private static boolean isName(Message value) {
        return value.values().isEmpty() && value.template().indexOf(' ') < 0;
    }
}

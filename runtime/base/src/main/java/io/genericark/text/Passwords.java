package io.genericark.text;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the passwords that a parameter holds in clear text: all of its value if its name says so, or else what follows a user in a URL, or
 * such a name in a list of settings. Pure.
 */
public final class Passwords {
    /** Stands for a password that the reader may not see. */
    public static final String WITHHELD = "(withheld)";

    public static final Pattern SECRET_NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    private static final Pattern REFERENCE = Pattern.compile("secret:(" + SECRET_NAME.pattern() + ")");
    private static final String WORD =
            "passw(or)?d|passphrase|pwd|(^|[^a-z]|require|db|admin|root|user|smtp)pass([^a-z]|$)|secret|token|credential"
                    + "|(api|private|access)[_-]?key|community$|hexadecimal_kg|masterauth|authorization";
    private static final Pattern PASSWORD = Pattern.compile(WORD);

    /** Such as {@code password-secret}, but not {@code api_key_secret}. */
    private static final Pattern NAMES_SECRET = Pattern.compile("pass(word|wd|phrase)?[-_]secret$");

    private static final Pattern NAMES_PLACE = Pattern.compile("(file|path|dir|directory|name|script)$");

    /** The values of a flag such as {@code use-password}. */
    private static final Set<String> NO_PASSWORDS = Set.of("", "true", "false", "yes", "no", "on", "off");

    /** Each has a password as its group. A port before a path is none, and the lone user of a web address is a token. */
    private static final List<Pattern> PLACES = Stream.of(
                    "://[^\\s/:@]*+:(?!\\d+/)(\\S{1,1000})@",
                    "https?://([^\\s/:@]++)@",
                    "(?i)\\b(?:bearer|authorization:\\h*+basic)\\h++([^\\s'\"]++)",
                    "\\bcurl\\b.{0,500}?\\h(?:-u|--user)\\h*+['\"]?[^\\s:]{1,100}+:([^\\s'\"]++)",
                    "\\b(?:mysql|mariadb)(?:admin|dump|-admin|-dump)?\\b.{0,500}?\\h-p(\\S++)",
                    "\\bredis-cli\\b.{0,500}?\\h-a\\h++(\\S++)")
            .map(Pattern::compile)
            .toList();

    private static final Pattern SETTING =
            Pattern.compile("(?<![\\w.-])(?:([\\w.-]++)(?:\\h*+=|\"\\h*+:)\\h*+|--([\\w-]++)\\h++(?!-))");

    /** A separator ends a bare value only if another setting follows. */
    private static final Pattern VALUE =
            Pattern.compile("\"([^\"]*+)\"|'([^']*+)'|([^\\s,;&]++(?:[,;&]++(?![\\w.-]++=)[^\\s,;&]++){0,100}+)");

    private record Span(int start, int end) {}

    private Passwords() {}

    /** Guesses from its name whether a parameter holds a password or a key. */
    public static boolean isPassword(String name) {
        var lower = name.toLowerCase(Locale.ROOT);
        return PASSWORD.matcher(lower).find() && !NAMES_PLACE.matcher(lower).find() && !namesSecret(name);
    }

    /** The secret that a parameter names: as {@code secret:NAME}, or bare if the parameter is called like {@code password-secret}. */
    public static Optional<String> secretOf(String name, String value) {
        return secretIn(value)
                .or(() ->
                        Optional.of(value).filter(SECRET_NAME.asMatchPredicate().and(_ -> namesSecret(name))));
    }

    private static boolean namesSecret(String name) {
        return NAMES_SECRET.matcher(name.toLowerCase(Locale.ROOT)).find();
    }

    /** The name of the secret that a value of the form {@code secret:NAME} refers to; empty for any other value. */
    public static Optional<String> secretIn(String value) {
        var reference = REFERENCE.matcher(value);
        return reference.matches() ? Optional.ofNullable(reference.group(1)) : Optional.empty();
    }

    public static List<String> in(String name, String value) {
        return spans(name, value)
                .map(span -> value.substring(span.start, span.end))
                .toList();
    }

    /** The value with {@link #WITHHELD} in place of each password. */
    public static String withheld(String name, String value) {
        var shown = new StringBuilder();
        var copied = 0;
        for (var span : spans(name, value).toList()) {
            if (span.start >= copied) {
                shown.append(value, copied, span.start).append(WITHHELD);
            }
            copied = Math.max(copied, span.end);
        }
        return copied == 0 ? value : shown.append(value, copied, value.length()).toString();
    }

    private static Stream<Span> spans(String name, String value) {
        Stream<Span> found;
        if (isPassword(name)) {
            found = Stream.of(new Span(0, value.length()));
        } else {
            found = Stream.concat(
                    PLACES.stream()
                            .flatMap(place -> place.matcher(value).results())
                            .map(place -> new Span(place.start(1), place.end(1))),
                    SETTING.matcher(value).results().flatMap(setting -> valueOf(setting, value).stream()));
        }
        return found.filter(span -> isClear(value.substring(span.start, span.end)))
                .sorted((one, other) -> Integer.compare(one.start, other.start));
    }

    private static Optional<Span> valueOf(MatchResult setting, String text) {
        if (!isPassword(Objects.requireNonNullElse(setting.group(1), setting.group(2)))) {
            return Optional.empty();
        }
        var value = VALUE.matcher(text).region(setting.end(), text.length());
        return value.lookingAt()
                ? Stream.of(1, 2, 3)
                        .filter(group -> value.start(group) >= 0)
                        .map(group -> new Span(value.start(group), value.end(group)))
                        .findFirst()
                : Optional.empty();
    }

    private static boolean isClear(String text) {
        return !NO_PASSWORDS.contains(text.toLowerCase(Locale.ROOT))
                && secretIn(text).isEmpty();
    }
}

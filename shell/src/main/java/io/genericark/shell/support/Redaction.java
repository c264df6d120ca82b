package io.genericark.shell.support;

import io.genericark.kitclient.secrets.Masking;
import io.genericark.text.Passwords;
import io.genericark.text.Printable;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Removes secrets from texts of any kind: those that are known, wherever they occur, and what a name, a URL or a format marks as one.
 * References such as {@code secret:db} stay. A password in a sentence that does not call it one is not recognized. For one thread.
 *
 * <p>Quoting hides where a secret begins and ends. So a caller that quotes values masks each {@linkplain #value value} first, and a line of
 * JSON is masked string by string.
 */
public final class Redaction {
    private static final String MASK = "***";
    private static final String QUOTE_IN_SHELL = "'\\''";

    /** The shortest secret that is removed everywhere. Shorter ones occur in too many texts, and are removed next to their names only. */
    private static final int SHORTEST = 4;

    /** Values that are never removed everywhere: they are settings rather than secrets, and parts of too many texts. */
    private static final Set<String> WORDS = Set.of("true", "false", "null", "none", "auto");

    private static final Pattern ALSO_SECRET =
            Pattern.compile("(?i).*(secret|credentials?|auth|authorization|access[_.-]?key([_.-]?id)?|webhook)");

    /** {@code name=}, {@code name: }, {@code "name":}, {@code \"name\":}. */
    private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)(?:\\\\?[\"'])?\\h*+[=:]\\h*+");

    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?([\\w-]++)\\h++(?!-)");

    private static final Pattern PRIVATE_KEY =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|\\z)");
    private static final Pattern URL = Pattern.compile("https?://[^\\s\"']+");
    private static final Pattern USER_IN_URL = Pattern.compile("(?<![\\w+.-])([a-zA-Z][\\w+.-]*+://)[^\\s\"']*@");
    private static final Pattern BEARER = Pattern.compile("(?i)\\b((?:basic|bearer) +)[\\w+/.~-]{12,}=*");
    private static final Pattern AWS_KEY = Pattern.compile("\\b(AKIA|ASIA)[A-Z0-9]{16}\\b");
    private static final Pattern SENTENCE =
            Pattern.compile("(?i)\\b((?:password|passphrase|passwd|pwd|secret|token|pin) +(?:is|was|to) +)[^\\s\"']+");

    private static final Pattern JSON_LINE = Pattern.compile("(?md)^\\{\".*}$");

    private final Masking known = new Masking();
    private final Predicate<String> isPassword;
    private final Map<String, Boolean> names = new HashMap<>();

    /** @param isPassword whether a parameter of this name holds a password */
    public Redaction(Predicate<String> isPassword) {
        this.isPassword = isPassword;
    }

    /** Removes this text from now on. */
    public void add(String secret) {
        var text = secret.strip();
        if (text.length() >= SHORTEST && !WORDS.contains(text.toLowerCase(Locale.ROOT))) {
            known.add(text);
            var shown = Printable.of(text).strip();
            if (!shown.equals(text)) {
                add(shown);
            }
        }
    }

    /** Removes from now on what the fields of this value hold whose names say that they are secret. */
    public void addAllIn(JsonNode value) {
        value.properties().forEach(field -> {
            if (field.getValue().isString()
                    && isSecret(field.getKey(), field.getValue().asString())) {
                add(field.getValue().asString());
            }
        });
        value.forEach(this::addAllIn);
    }

    /** Registers for redaction every secret value in the text of a configuration file. */
    public void addAllIn(String configuration) {
        var names = NAME.matcher(configuration);
        while (names.find()) {
            var value = configuration.substring(names.end(), valueEnd(configuration, names.start(), names.end()));
            if (isSecret(group(names, 1), value) && !isReference(names.group() + value)) {
                add(unquoted(value));
            }
        }
    }

    /** Removes its URLs from now on: whoever knows a webhook can use it. */
    public void addUrlsIn(String configuration) {
        URL.matcher(configuration).results().map(MatchResult::group).forEach(this::add);
    }

    /** The value of a parameter or field of this name, without secrets. */
    public String value(String name, String value) {
        return isSecret(name, value) ? MASK : plain(value);
    }

    public String apply(String text) {
        var clean = new StringBuilder();
        var copied = 0;
        for (var line : JSON_LINE.matcher(text).results().toList()) {
            var document = parsed(line.group());
            if (document.isPresent()) {
                clean.append(plain(text.substring(copied, line.start())))
                        .append(Printable.json(masked("", document.get()).toString()));
                copied = line.end();
            }
        }
        return clean.append(plain(text.substring(copied))).toString();
    }

    private static Optional<JsonNode> parsed(String line) {
        try {
            return Optional.of(JsonMapper.shared().readTree(line));
        } catch (JacksonException notJson) {
            return Optional.empty();
        }
    }

    private JsonNode masked(String name, JsonNode node) {
        var nodes = JsonNodeFactory.instance;
        if (node.isObject()) {
            var object = nodes.objectNode();
            node.properties()
                    .forEach(
                            field -> object.set(known.apply(field.getKey()), masked(field.getKey(), field.getValue())));
            return object;
        }
        if (node.isArray()) {
            var array = nodes.arrayNode();
            node.forEach(element -> array.add(masked(name, element)));
            return array;
        }
        if (node.isString()) {
            return nodes.stringNode(value(name, node.asString()));
        }
        return node.isNumber() && isSecret(name, node.toString()) ? nodes.stringNode(MASK) : node;
    }

    private String plain(String text) {
        var clean = known.apply(text);
        clean = PRIVATE_KEY.matcher(clean).replaceAll(MASK);
        clean = USER_IN_URL.matcher(clean).replaceAll("$1" + MASK + "@");
        clean = BEARER.matcher(clean).replaceAll("$1" + MASK);
        clean = withoutValues(clean, NAME);
        clean = withoutValues(clean, OPTION);
        clean = SENTENCE.matcher(clean).replaceAll("$1" + MASK);
        return AWS_KEY.matcher(clean).replaceAll("$1" + MASK);
    }

    private String withoutValues(String text, Pattern pattern) {
        var clean = new StringBuilder();
        var copied = 0;
        var found = pattern.matcher(text);
        for (var at = 0; found.find(at); at = Math.max(found.end(), copied)) {
            var end = valueEnd(text, found.start(), found.end());
            var value = text.substring(found.end(), end);
            if (isSecret(group(found, 1), value) && !isReference(found.group() + value)) {
                clean.append(text, copied, found.end())
                        .append(quote(value))
                        .append(MASK)
                        .append(quote(value));
                copied = end;
            }
        }
        return clean.append(text, copied, text.length()).toString();
    }

    /** Where the value that begins at {@code start} ends; its name begins at {@code name}. */
    private static int valueEnd(String text, int name, int start) {
        var lineEnd = end(text, "\n", start);
        var quote = quote(text.substring(start, Math.min(text.length(), start + 2)));
        if (!quote.isEmpty()) {
            return quotedEnd(text, quote, start, lineEnd);
        }
        var before = name - 1;
        while (before >= 0 && text.charAt(before) == '-') {
            before--;
        }
        if (before >= 0 && (text.charAt(before) == '\'' || text.charAt(before) == '"')) {
            return Math.min(lineEnd, end(text, text.substring(before, before + 1), start)); // 'password=two words'
        }
        if (text.substring(text.lastIndexOf('\n', Math.max(0, name - 1)) + 1, name)
                .isBlank()) {
            return lineEnd; // a setting
        }
        var end = start;
        while (end < lineEnd
                && !Character.isWhitespace(text.charAt(end))
                && ",;&)]}\"'".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return end;
    }

    /** Passes over a quote within the value, as JSON, SQL and a shell write it. */
    private static int quotedEnd(String text, String quote, int start, int lineEnd) {
        var at = start + quote.length();
        while (at < lineEnd) {
            if (quote.equals("'") && text.startsWith(QUOTE_IN_SHELL, at)) {
                at += QUOTE_IN_SHELL.length();
            } else if (quote.equals("'") && text.startsWith("''", at)) {
                at += 2;
            } else if (text.startsWith(quote, at)) {
                return Math.min(lineEnd, at + quote.length());
            } else {
                // whether a backslash escapes a single quote depends on the format; one that a word follows cannot end
                // the value
                var escapes = text.charAt(at) == '\\'
                        && (quote.equals("\"") || (quote.equals("'") && isWordAt(text, at + 2, lineEnd)));
                at += escapes ? 2 : 1;
            }
        }
        return lineEnd;
    }

    private static boolean isWordAt(String text, int at, int lineEnd) {
        return at < lineEnd && Character.isLetterOrDigit(text.charAt(at));
    }

    private static int end(String text, String mark, int from) {
        var at = text.indexOf(mark, from);
        return at < 0 ? text.length() : at;
    }

    private boolean isSecret(String name, String value) {
        var text = unquoted(value);
        return !text.isBlank()
                && names.computeIfAbsent(
                        name,
                        each -> isPassword.test(each)
                                || ALSO_SECRET.matcher(each).matches())
                && !isReference(text);
    }

    private static boolean isReference(String text) {
        return Passwords.secretIn(text).isPresent();
    }

    private static String unquoted(String value) {
        var text = value.strip();
        var quote = quote(text);
        return quote.isEmpty() || text.length() < 2 * quote.length() || !text.endsWith(quote)
                ? text
                : text.substring(quote.length(), text.length() - quote.length());
    }

    /** The quote with which a value begins. Its replacement gets the same, so that JSON stays valid, also within a string. */
    private static String quote(String value) {
        if (value.startsWith("\\\"")) {
            return "\\\"";
        }
        return value.startsWith("\"") || value.startsWith("'") ? value.substring(0, 1) : "";
    }

    private static String group(Matcher found, int number) {
        return Objects.requireNonNullElse(found.group(number), "");
    }
}

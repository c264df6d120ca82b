package io.genericark.kitclient.secrets;

import io.genericark.text.Passwords;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replaces every secret that an action has used with {@value #MASK}. A secret of several lines is also masked line by line,
 * because logs are written in lines. Thread-safe.
 */
public final class Masking {

    private static final String MASK = "***";
    private static final int SHORTEST_LINE = 4;

    private final List<String> secrets = new CopyOnWriteArrayList<>();
    private final List<String> unknownToKit = new CopyOnWriteArrayList<>();
    private final List<String> passwords = new CopyOnWriteArrayList<>();

    private volatile Consumer<String> watcher = _ -> {};

    /** Tells a watcher each text that is masked: those so far, and each further one before it is used. Replaces the last watcher. */
    public void watch(Consumer<String> next) {
        watcher = next;
        secrets.forEach(next);
        passwords.forEach(next);
    }

    private void note(List<String> kind, String secret) {
        kind.addAll(pieces(secret));
        pieces(secret).forEach(watcher);
    }

    /** Masks this text from now on, also in answers to the kit. */
    public void add(String secret) {
        note(secrets, secret);
        unknownToKit.addAll(pieces(secret));
    }

    /** Masks this text from now on, but not in answers to the kit, which knows it as a parameter. */
    void addKnownToKit(String secret) {
        note(secrets, secret);
    }

    /** Masks the passwords that a parameter has in clear text, but only in what people read. Very short ones occur in too many texts. */
    public void addPasswordsIn(String parameter, String value) {
        Passwords.in(parameter, value).stream()
                .filter(password -> password.length() >= SHORTEST_LINE)
                .forEach(password -> note(passwords, password));
    }

    /** The secret as it is, line by line, and as JSON, URLs and a shell's {@code set -x} write it. */
    private static List<String> pieces(String secret) {
        var json = JsonMapper.shared().writeValueAsString(secret);
        var form = URLEncoder.encode(secret, StandardCharsets.UTF_8);
        var component = form.replace("+", "%20")
                .replace("%21", "!")
                .replace("%27", "'")
                .replace("%28", "(")
                .replace("%29", ")")
                .replace("%7E", "~");
        return Stream.concat(
                        Stream.of(
                                secret,
                                json.substring(1, json.length() - 1),
                                form,
                                component,
                                secret.replace("'", "'\\''")),
                        secret.lines().map(String::strip).filter(line -> line.length() >= SHORTEST_LINE))
                .distinct()
                .toList();
    }

    /** Whether this text reveals a secret. Very short secrets do not count: they occur in too many texts. */
    public boolean isShownBy(String text) {
        return secrets.stream().anyMatch(secret -> secret.length() >= SHORTEST_LINE && text.contains(secret));
    }

    /** Masks all secrets, the longest first, because one may be part of another. */
    public String apply(String text) {
        return masked(text, Stream.concat(secrets.stream(), passwords.stream()).toList());
    }

    /** For a path that ark goes on to use. It may well contain a weak password, such as {@code postgres}. */
    public String applyToPath(String path) {
        return masked(path, secrets);
    }

    private static String masked(String text, List<String> secrets) {
        String masked = text;
        for (String secret : secrets.stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList()) {
            masked = masked.replace(secret, MASK);
        }
        return masked;
    }

    /** Masks an answer to the kit, including the names of JSON members. */
    public JsonNode apply(JsonNode value) {
        if (unknownToKit.isEmpty()) {
            return value;
        }
        if (value.isString()) {
            return JsonMapper.shared().valueToTree(masked(value.asString(), unknownToKit));
        }
        if (value.isArray()) {
            var array = JsonMapper.shared().createArrayNode();
            value.forEach(element -> array.add(apply(element)));
            return array;
        }
        if (value.isObject()) {
            var object = JsonMapper.shared().createObjectNode();
            value.properties()
                    .forEach(member -> object.set(masked(member.getKey(), unknownToKit), apply(member.getValue())));
            return object;
        }
        return value;
    }
}

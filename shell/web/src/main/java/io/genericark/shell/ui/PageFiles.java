package io.genericark.shell.ui;

import io.genericark.messages.Language;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files of the page, from the class path. */
final class PageFiles {
    private static final Pattern NAME = Pattern.compile("/([a-z]+)\\.([a-z]+)");
    private static final String PREACT = "/npm/preact/dist/preact.mjs";
    private static final Map<String, String> TYPES = Map.of(
            "html",
            "text/html",
            "css",
            "text/css",
            "js",
            "text/javascript",
            "json",
            "application/json",
            "svg",
            "image/svg+xml");

    @SuppressWarnings("ArrayRecordComponent") // sent at once, never compared
    record Content(String type, byte[] bytes) {}

    private PageFiles() {}

    static Optional<Content> find(String path) throws IOException {
        var name = NAME.matcher(path.equals("/") ? "/index.html" : path);
        var type = name.matches() ? TYPES.get(name.group(2)) : null;
        if (type == null) {
            return Optional.empty();
        }
        if (path.equals("/ja.json")) {
            return Optional.of(new Content(type, Language.catalogue()));
        }
        try (var in = PageFiles.class.getResourceAsStream(
                path.equals("/preact.js") ? PREACT : name.group(1) + "." + name.group(2))) {
            return in == null ? Optional.empty() : Optional.of(new Content(type, in.readAllBytes()));
        }
    }
}

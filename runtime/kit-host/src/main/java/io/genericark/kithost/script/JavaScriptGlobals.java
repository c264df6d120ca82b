package io.genericark.kithost.script;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyExecutable;

/**
 * The globals that browsers and Node.js share, and GraalJS lacks. Each is in a file of the resource directory {@code globals},
 * which a context loads at the first use of one of its names. Thread-safe.
 */
final class JavaScriptGlobals {

    private static final Map<String, List<String>> NAMES_BY_PART = Map.of(
            "loop", List.of("setTimeout", "setInterval", "clearTimeout", "clearInterval", "queueMicrotask"),
            "abort", List.of("AbortController", "AbortSignal"),
            "exception", List.of("DOMException"),
            "messages", List.of("Headers", "Request", "Response"),
            "fetch", List.of("fetch"),
            "url", List.of("URL", "URLSearchParams"),
            "base64", List.of("atob", "btoa"),
            "clone", List.of("structuredClone"),
            "console", List.of("console"));

    private static final String LIBRARY = "core-js/";
    private static final String LIBRARY_FILES = "/npm/core-js-pure/";

    private static final Source GLOBALS = JavaScriptFile.internal("globals", GuestCode.text("globals.js"));

    private static final Source PARTS_BY_NAME = JavaScriptFile.internal(
            "parts",
            NAMES_BY_PART.entrySet().stream()
                    .flatMap(part -> part.getValue().stream().map(name -> name + ": '" + part.getKey() + "'"))
                    .collect(Collectors.joining(", ", "({ ", " })")));

    /** The engine keeps the parsed form of a source only while something refers to that source. */
    private static final Map<String, Source> PARTS = new ConcurrentHashMap<>();

    private JavaScriptGlobals() {}

    /** Defines the names in a new context, and returns the object that prelude.js calls {@code runtime}. */
    static Value define(Context context) {
        ProxyExecutable load =
                arguments -> context.eval(PARTS.computeIfAbsent(arguments[0].asString(), JavaScriptGlobals::source));
        return context.eval(GLOBALS).execute(load, context.eval(PARTS_BY_NAME));
    }

    /** The source of a part, or of a module of core-js. Either evaluates to a function. */
    private static Source source(String name) {
        return JavaScriptFile.internal(
                name,
                name.startsWith(LIBRARY)
                        ? "(function (module, exports, require) {"
                                + GuestCode.text(LIBRARY_FILES + name.substring(LIBRARY.length()) + ".js") + "\n})"
                        : GuestCode.text("globals/" + name + ".js"));
    }
}

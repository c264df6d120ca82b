package io.genericark.kitclient.protocol;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What browsers and Node.js have, but JavaScript kits do not, and what a kit uses instead. */
public final class MissingGlobals {
    private static final String STREAMS = "strings, or the methods text and bytes of a response";
    private static final String PATHS = "an absolute path, such as one from ctx.parameters";

    private static final Map<String, String> SUBSTITUTES = Map.ofEntries(
            entry("setImmediate", "setTimeout(function, 0)"),
            entry("clearImmediate", "clearTimeout"),
            entry("XMLHttpRequest", "fetch(url)"),
            entry(
                    "require",
                    "import, for files in the scripts directory, and the functions of ctx, such as ctx.exec, for everything else"),
            entry(
                    "process",
                    "ctx.parameters for settings, ctx.exec for programs (env only adds variables), and throw to fail"),
            entry(
                    "Java",
                    "ctx.exec(['program', 'argument']) and the other functions of ctx, or write the kit as a jar"),
            entry("Buffer", "strings, TextEncoder and TextDecoder, or btoa and atob for Base64"),
            entry("crypto", "Math.random, or ctx.exec with a program such as openssl"),
            entry("Blob", "a string or a Uint8Array"),
            entry("FormData", "URLSearchParams"),
            entry("WebSocket", "ctx.tcpConnect(address, port), or ctx.exec with a client"),
            entry("EventTarget", "functions and promises"),
            entry("ReadableStream", STREAMS),
            entry("WritableStream", STREAMS),
            entry("TransformStream", STREAMS),
            entry("global", "globalThis"),
            entry("window", "globalThis"),
            entry("__dirname", PATHS),
            entry("__filename", PATHS));

    private static final Map<String, String> MODULES = Map.ofEntries(
            entry("fs", "ctx.readFile, ctx.writeFile, ctx.exists, ctx.fileAge, ctx.listDir and ctx.removeFile"),
            entry("child_process", "a call such as ctx.exec(['program', 'argument']), or ctx.spawn for the service,"),
            entry("net", "ctx.tcpConnect(address, port) or ctx.tcpRequest(address, port, line)"),
            entry("http", "ctx.http(url) or fetch(url)"),
            entry("https", "ctx.http(url) or fetch(url)"),
            entry("dns", "ctx.dns(name)"),
            entry("os", "ctx.node for the node's name, or ctx.exec(['uname', '-a']) and the like,"),
            entry("path", "a string such as `${directory}/name`"),
            entry("timers", "ctx.sleep(time) or the global setTimeout"),
            entry("url", "the global URL"));

    private static final Pattern UNDEFINED = Pattern.compile("ReferenceError: (\\w+) is not defined");
    private static final Pattern REQUIRED = Pattern.compile("\\brequire\\(\\s*['\"`]([^'\"`]+)");

    private MissingGlobals() {}

    /** The name that an error message of JavaScript calls undefined. */
    public static Optional<String> undefinedIn(String message) {
        Matcher undefined = UNDEFINED.matcher(message);
        return undefined.find() ? Optional.of(String.valueOf(undefined.group(1))) : Optional.empty();
    }

    /**
     * What to use instead of a name; empty if it is none of these.
     *
     * @param line the code that uses it, which tells the module of a {@code require}
     */
    public static Optional<String> insteadOf(String name, String line) {
        List<String> required = REQUIRED.matcher(line)
                .results()
                .map(call -> Objects.requireNonNull(call.group(1)))
                .toList();
        return insteadOfModules(name.equals("require") ? required : List.of())
                .or(() -> Optional.ofNullable(SUBSTITUTES.get(name)));
    }

    /** What to use instead of these modules; empty if none is a common one of Node.js. */
    public static Optional<String> insteadOfModules(List<String> modules) {
        return Optional.of(modules.stream()
                        .map(module -> module.replaceAll("^node:|/promises$", ""))
                        .filter(MODULES::containsKey)
                        .distinct()
                        .map(module -> MODULES.get(module) + " instead of " + module)
                        .collect(Collectors.joining("; ")))
                .filter(advice -> !advice.isEmpty());
    }
}

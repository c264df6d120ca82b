package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyExecutable;

/**
 * A JavaScript file as guest code: a module with exports, or a script with top-level functions and a {@code kit} object.
 * A {@code .mjs} file is a module; a {@code .js} file is one if it has import or export statements. Each call loads the file
 * into a new context, so that calls share no state.
 */
final class JavaScriptFile implements ScriptFile {

    /** Also matches a line of text inside of a script, such as a shell command in a template literal. */
    private static final Pattern LIKE_MODULE = Pattern.compile("(?m)^\\s*(export|import)\\b");

    private static final Source PRELUDE = internal("prelude", GuestCode.text("prelude.js"));

    /** Returns an object with kit and functions for both kinds. */
    private static final Source SCRIPT_MEMBERS = internal(
            "members",
            KitAction.FUNCTIONS.stream()
                    .map(KitAction::word)
                    .map(name -> name + ": typeof " + name + " === 'undefined' ? undefined : " + name)
                    .collect(
                            Collectors.joining(", ", "({ kit: typeof kit === 'undefined' ? undefined : kit, ", " })")));

    private static final Source DESCRIBE = internal(
            "describe",
            "(m) => JSON.stringify({ value: { kit: m.kit, functions: "
                    + KitAction.FUNCTIONS.stream()
                            .map(action -> "'" + action.word() + "'")
                            .collect(Collectors.joining(", ", "[", "]"))
                    + ".filter((f) => typeof m[f] === 'function') } })");

    private final Path path;
    private final Jail jail;
    private final PolyglotEngine engine = new PolyglotEngine(PolyglotEngine.Language.JAVASCRIPT);

    /**
     * Does not read the file yet.
     *
     * @param root the directory from which it may import
     */
    JavaScriptFile(Path path, Path root) {
        this.path = path;
        this.jail = Jail.of(root);
    }

    @Override
    public String describe() throws KitException {
        return engine.runOnce(
                OutputStream.nullOutputStream(),
                jail,
                context -> context.eval(DESCRIBE).execute(members(context)).asString(),
                PolyglotEngine.Limits.LOADING);
    }

    @Override
    public void warmUp() throws KitException {
        ProxyExecutable border = arguments -> "{}";
        engine.runOnce(
                OutputStream.nullOutputStream(),
                jail,
                context -> context.eval(PRELUDE).execute(border, "{}", members(context)),
                PolyglotEngine.Limits.LOADING);
    }

    @Override
    public String call(String function, Action action) throws KitException {
        ProxyExecutable border = arguments -> action.host().call(arguments[0].asString(), arguments[1].asString());
        return engine.runOnce(
                new LogStream(action.log()),
                jail,
                context -> {
                    Value call = context.eval(PRELUDE).execute(border, action.facts(), members(context));
                    call.invokeMember("begin", function); // promises are settled when this returns
                    return call.invokeMember("finish").asString();
                },
                PolyglotEngine.Limits.of(action));
    }

    private Value members(Context context) throws KitException {
        try {
            String text = TextFile.read(path);
            Source script = source(text, "application/javascript");
            if (path.toString().endsWith(".mjs") || (LIKE_MODULE.matcher(text).find() && !isScript(context, script))) {
                return context.eval(source(text, "application/javascript+module"));
            }
            context.eval(script);
            return context.eval(SCRIPT_MEMBERS);
        } catch (IOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    path + " cannot be read",
                    String.valueOf(e.getMessage()),
                    "check the file",
                    e);
        }
    }

    /** A script cannot have import or export statements, so that only modules fail. */
    private static boolean isScript(Context context, Source script) {
        try {
            context.parse(script);
            return true;
        } catch (PolyglotException e) {
            if (e.isSyntaxError()) {
                return false;
            }
            throw e;
        }
    }

    private Source source(String text, String mimeType) throws IOException {
        return Source.newBuilder("js", path.toFile())
                .content(text)
                .mimeType(mimeType)
                .build();
    }

    private static Source internal(String name, String text) {
        return Source.newBuilder("js", text, name).internal(true).buildLiteral();
    }
}

package io.genericark.kithost.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import io.genericark.kitclient.protocol.Guess;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.text.SourceCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first arguments that a single executable gets: the names of the actions, or the verbs of an init script. The key {@code verbs} of its
 * description says which, as {@code ark}, {@code init} or a list. Without the key, the default is guessed from the script's code.
 *
 * @param words those that it gets
 * @param isCheckKnown whether it is known to have a check of its own
 * @param isExitCode3Ambiguous whether its check is a function that it calls by its argument, and the code has exit code 3. That may
 *     mean "cannot tell" or "stopped"
 * @param areUnknown whether it is a script that reads no argument, or names no verb. It may pass them on
 * @param guess empty if nothing was guessed
 */
record Verbs(
        List<String> words,
        boolean isCheckKnown,
        boolean isExitCode3Ambiguous,
        boolean areUnknown,
        Optional<Guess> guess) {

    static final String KEY = "verbs";

    private static final List<KitAction> ACTIONS =
            List.of(KitAction.RESTORE, KitAction.REMOVE, KitAction.QUICK_CHECK, KitAction.RECOVER);
    private static final List<String> ARK =
            ACTIONS.stream().map(KitAction::word).toList();
    private static final List<String> INIT = List.of("start", "stop", "status", "restart");
    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^[ \t]*#.*");

    /** For a directory, whose files are named after the actions, and for a compiled program. */
    static final Verbs NONE = new Verbs(ARK, false, false, false, Optional.empty());

    /**
     * Reads the description of a file, or else the file.
     *
     * @throws IllegalArgumentException when the declaration is wrong, or the file cannot be read
     */
    static Verbs of(Path file, Config description) {
        if (description.hasPath(KEY)) {
            return new Verbs(
                    declared(description.getValue(KEY), ScriptDescription.serviceType(description)),
                    true,
                    false,
                    false,
                    Optional.empty());
        } else if (description.hasPath("type")) {
            throw new IllegalArgumentException(description.origin().description()
                    + ": a single file that declares its type must also say which first arguments it understands; add, for"
                    + " example, verbs = [restore, quickCheck], or verbs = init for " + INIT);
        }
        try {
            SourceCode code = SourceCode.read(file);
            return code.language() == SourceCode.Language.COMPILED
                            || code.statements().isBlank()
                    ? NONE
                    : guessed(file, new Dispatch(code));
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static List<String> declared(ConfigValue value, ServiceType type) {
        int needed = type == ServiceType.DAEMON || type == ServiceType.EXTERNAL ? 1 : 2;
        Object said = value.unwrapped();
        for (List<String> all : List.of(ARK, INIT)) {
            if (said.equals(declaration(all))) {
                return all;
            }
            if (said instanceof List<?> some && all.containsAll(some) && some.containsAll(all.subList(0, needed))) {
                return all.stream().filter(some::contains).toList();
            }
        }
        throw new IllegalArgumentException(value.origin().description() + ": verbs cannot be " + said
                + "; write verbs = ark for " + ARK + ", verbs = init for " + INIT
                + ", or one of these lists without its third or fourth verb");
    }

    private static String declaration(List<String> words) {
        return words.equals(ARK) ? "ark" : words.equals(INIT) ? "init" : words.toString();
    }

    private static Verbs guessed(Path file, Dispatch script) throws IOException {
        OptionalInt ark = signOfActions(script);
        OptionalInt start = script.handler("start");
        if (ark.isEmpty() && start.isPresent() && script.handler("stop").isPresent()) {
            List<String> words = INIT.stream()
                    .filter(verb -> script.handler(verb).isPresent())
                    .toList();
            return new Verbs(
                    words, true, false, false, guess(file, start, words, "the code handles " + inWords(words)));
        }
        List<String> named = script.passesArgumentOn() ? quotedInitVerbs(file) : List.of();
        if (ark.isEmpty() && named.containsAll(INIT.subList(0, 2))) {
            return new Verbs(
                    named,
                    true,
                    false,
                    false,
                    guess(file, ark, named, "it passes its argument on, and names " + inWords(named)));
        }
        boolean ignoresRecover = script.test("restore").isPresent()
                && script.count("recover") == 0
                && script.endsWithCaseWithoutDefault(); // its success would count as a repair
        boolean isCheckKnown = script.handler("quickCheck").isPresent();
        List<String> words = ignoresRecover ? ARK.subList(0, 3) : ARK;
        String why =
                (ark.isPresent() ? "the code has the names of the actions" : "the code does not handle start and stop")
                        + (ignoresRecover ? "; its case has no branch for recover" : "")
                        + (isCheckKnown ? "" : "; it does not name quickCheck, so exit code 3 makes a check unknown");
        boolean areUnknown = script.count("restore") == 0 || !script.readsArguments();
        boolean isAmbiguous = script.function("quickCheck").isPresent()
                && script.test("quickCheck").isEmpty()
                && script.callsItsArgument()
                && script.hasExitCode(3);
        return new Verbs(words, isCheckKnown, isAmbiguous, areUnknown, guess(file, ark, words, why));
    }

    /** A wrapper's code shows no verb, but its usage message may. None counts if the text also names an action. */
    private static List<String> quotedInitVerbs(Path file) throws IOException {
        String text = COMMENT_LINE
                .matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                .replaceAll("");
        return ARK.subList(0, 3).stream().anyMatch(text::contains)
                ? List.of()
                : INIT.stream()
                        .filter(verb -> text.contains("'" + verb + "'") || text.contains('"' + verb + '"'))
                        .toList();
    }

    /**
     * The line that shows that a script takes the names of the actions. That outweighs {@code start} and {@code stop}, which it may pass to
     * a helper. But an init script may have one more verb with such a name, or call functions with such names.
     */
    private static OptionalInt signOfActions(Dispatch script) {
        List<OptionalInt> handlers = ARK.subList(0, 3).stream()
                .map(script::handler)
                .filter(OptionalInt::isPresent)
                .toList();
        if (handlers.size() >= 2) {
            return handlers.getFirst();
        }
        boolean areHelpers =
                Stream.of("start", "stop").allMatch(verb -> script.test(verb).isPresent())
                        && Stream.of("restore", "remove").allMatch(name -> script.count(name) > 1);
        return script.function("remove").isPresent() && !areHelpers ? script.function("restore") : OptionalInt.empty();
    }

    private static Optional<Guess> guess(Path file, OptionalInt line, List<String> words, String why) {
        String declaration = KEY + " = " + declaration(words);
        return Optional.of(new Guess(
                file.toString(),
                line.orElse(0),
                declaration + " is assumed, because " + why,
                "add " + declaration + " to " + ExecutableKit.description(file) + ", or verbs = "
                        + (INIT.containsAll(words)
                                ? "ark if it takes restore and remove"
                                : "init if it takes start and stop")));
    }

    private static String inWords(List<String> words) {
        return String.join(", ", words.subList(0, words.size() - 1)) + " and " + words.getLast();
    }

    boolean isInitScript() {
        return INIT.containsAll(words);
    }

    /** The argument for an action; empty if the script has none. */
    Optional<String> of(KitAction action) {
        int index = ACTIONS.indexOf(action);
        return index < 0
                ? Optional.of(action.word()).filter(_ -> !isInitScript())
                : Optional.of((isInitScript() ? INIT : ARK).get(index)).filter(words::contains);
    }
}

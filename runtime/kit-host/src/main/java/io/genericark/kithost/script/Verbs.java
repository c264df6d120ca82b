package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.KitAction;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The first arguments that a single executable understands, as far as its text shows. An init script has {@code start}, {@code stop} and
 * often {@code status} and {@code restart} in place of the names of the actions.
 *
 * @param text without its comment lines; empty for a compiled program
 */
record Verbs(String text) {

    private static final int LONGEST_SCRIPT = 1024 * 1024;
    private static final Pattern COMMENT = Pattern.compile("(?m)^[ \t]*#.*");
    private static final Pattern READS_ARGUMENTS = Pattern.compile("(?i)\\$\\{?[1@*]|%~?[1*]|arg|shift|ARK_ACTION");
    private static final Pattern OTHERWISE = Pattern.compile("\\*[ \t]*\\)");
    private static final Map<KitAction, String> OF_INIT_SCRIPTS = Map.of(
            KitAction.RESTORE, "start",
            KitAction.REMOVE, "stop",
            KitAction.QUICK_CHECK, "status",
            KitAction.RECOVER, "restart");

    /** For a directory, whose files are named after the actions. */
    static final Verbs NONE = new Verbs("");

    /**
     * Reads a file.
     *
     * @throws IllegalArgumentException when it cannot be read
     */
    static Verbs of(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            String text = new String(in.readNBytes(LONGEST_SCRIPT), StandardCharsets.ISO_8859_1);
            return text.indexOf('\0') >= 0
                    ? NONE
                    : new Verbs(COMMENT.matcher(text).replaceAll(""));
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    boolean isInitScript() {
        return has("start") && has("stop") && !(has("restore") && has("remove"));
    }

    /** Whether it is a script that reads no argument, or names neither the actions nor the verbs of an init script. It may pass them on. */
    boolean areUnknown() {
        return !text.isBlank()
                && !isInitScript()
                && (!text.contains(KitAction.RESTORE.word())
                        || !READS_ARGUMENTS.matcher(text).find());
    }

    /** The argument for an action; empty if the script has none. */
    Optional<String> of(KitAction action) {
        return isInitScript()
                ? Optional.ofNullable(OF_INIT_SCRIPTS.get(action)).filter(this::has)
                : Optional.of(action.word()).filter(_ -> action != KitAction.RECOVER || !ignoresRecover());
    }

    /** A {@code case} without a default succeeds for every word, which would count as a repair. */
    private boolean ignoresRecover() {
        return has("restore")
                && text.strip().endsWith("esac")
                && !text.contains("recover")
                && !OTHERWISE.matcher(text).find();
    }

    /** As a label of {@code case}, in quotes, or in a comparison. */
    boolean has(String verb) {
        return Pattern.compile("(?m)(^|;;|\\bin)[ \t]*\\(?([\\w\"'-]+[ \t]*\\|[ \t]*)*" + verb + "[ \t]*[|)]|['\"]"
                        + verb + "['\"]|=[ \t]+" + verb + "[ \t]+]")
                .matcher(text)
                .find();
    }
}

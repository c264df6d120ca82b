package io.genericark.authoring.lint;

import io.genericark.kitclient.protocol.KitAction;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the lines of a script in any language. */
final class ScriptText {

    /**
     * The actions whose spelling is not checked: released kits may have helpers with similar names, such as
     * {@code fence.sh}, and must still pass.
     */
    private static final Set<KitAction> UNCHECKED = Set.of(
            KitAction.STANDBY_CHECK,
            KitAction.FENCE,
            KitAction.FENCE_CHECK,
            KitAction.NODE_CHECK,
            KitAction.PREPARE_MOVE,
            KitAction.COMPARED_FILES,
            KitAction.FOLLOW,
            KitAction.UNFOLLOW,
            KitAction.POSITION,
            KitAction.LEAD);

    /** The names of the actions whose spelling is checked. */
    static final List<String> FUNCTIONS = KitAction.FUNCTIONS.stream()
            .filter(action -> !UNCHECKED.contains(action))
            .map(KitAction::word)
            .toList();

    private static final Pattern FUNCTION =
            Pattern.compile("^\\s*(?:export\\s+)?(?:async\\s+)?(?:function|def)\\s+(\\w+)\\s*\\(");
    private static final Pattern COMMENT = Pattern.compile("^\\s*(#|//|\\*|/\\*)");

    /** Writing to a fixed name below /tmp; {@code mktemp} and names with a random part are fine. */
    private static final Pattern WRITES_TO_TMP =
            Pattern.compile("(?:>\\s*[\"']?|(?:writeFile|write_file)\\(\\s*[`\"'])(/tmp/[^\\s\"'`,;)]+)");

    private ScriptText() {}

    static List<LintFinding> findings(Path file) {
        return findings(file, FUNCTIONS);
    }

    /** A helper has no actions, so its functions may have any name. */
    static List<LintFinding> findingsInHelper(Path file) {
        return findings(file, List.of());
    }

    private static List<LintFinding> findings(Path file, List<String> actions) {
        List<String> lines;
        try {
            lines = TextFile.read(file).lines().toList();
        } catch (IOException notText) {
            return List.of();
        }
        List<LintFinding> findings = new ArrayList<>();
        boolean python = file.toString().endsWith(".py");
        for (int i = 0; i < lines.size(); i++) {
            if (!COMMENT.matcher(lines.get(i)).find()) {
                findings.addAll(line(file, i + 1, lines.get(i), python, actions));
            }
        }
        return findings;
    }

    private static List<LintFinding> line(Path file, int number, String line, boolean python, List<String> actions) {
        List<LintFinding> findings = new ArrayList<>();
        var writes = WRITES_TO_TMP.matcher(line);
        if (writes.find()) {
            findings.add(LintFinding.warning(
                    file.toString(),
                    number,
                    "writes to " + writes.group(1) + ": any user of this machine can place a link there",
                    "use a directory that only the kit can write to, set by a parameter"));
        }
        var function = FUNCTION.matcher(line);
        if (function.find()) {
            String name = String.valueOf(function.group(1));
            actions.stream()
                    .filter(known -> plain(known).equals(plain(name)) && !accepted(known, name, python))
                    .forEach(known -> findings.add(LintFinding.error(
                            file.toString(),
                            number,
                            "function " + name + " is never called",
                            "rename it to " + known)));
        }
        return findings;
    }

    /** Whether a name is a valid spelling of a known action. Python may also write {@code quick_check}. */
    private static boolean accepted(String known, String name, boolean python) {
        return known.equals(name)
                || (python && name.equals(known.replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT)));
    }

    private static String plain(String name) {
        return name.toLowerCase(Locale.ROOT).replace("_", "");
    }
}

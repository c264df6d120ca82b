package io.genericark.kitclient.protocol;

import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains why a file in a scripts directory counts as a helper, when somebody takes it for a kit. Reads the disk. */
public final class IgnoredScript {
    /** Matches a script's name as Windows and its editors may save it: in another case, or with {@code .txt} appended. */
    private static final Pattern MISNAMED_SCRIPT = Pattern.compile("(?i)(.+)(\\.(?:m?js|py))(?:\\.txt)?");

    private static final String OTHER_TYPES = " (or another type of docs/kits/types.md)";

    private IgnoredScript() {}

    /**
     * Explains why the file with this name is not a kit; empty if the directory has no such file.
     *
     * @param kit the name, without an extension, of a kit that was neither loaded nor refused
     */
    public static Optional<String> why(Path directory, String kit) {
        return Stream.of(".js", ".mjs", ".py", ".sh", "")
                .filter(_ -> kit.matches("\\w[\\w.-]*"))
                .map(extension -> directory.resolve(kit + extension))
                .filter(Files::exists)
                .findFirst()
                .map(file -> file + " is not a kit, because " + cause(file));
    }

    /** Why this entry is no kit, and what would make it one. */
    public static String cause(Path file) {
        String name = String.valueOf(file.getFileName());
        String next = ", which is fine for a helper. Next: ";
        if (Files.isDirectory(file)) {
            return "it lacks the executable restore" + next
                    + "add it, with exactly this name, and type = daemon in kit.conf" + OTHER_TYPES;
        }
        String rename = "rename it to " + name.replaceFirst("\\..*", "") + (Platform.isWindows() ? ".cmd" : "");
        boolean isProgram = FileAccess.CURRENT.isExecutable(file);
        if (name.endsWith(".py")) {
            return "it defines no action" + next + "add def restore(ctx) and kit = {'type': 'daemon'}" + OTHER_TYPES
                    + (isProgram ? "; or to run it as a program, " + rename : "");
        }
        if (name.matches(".*\\.m?js")) {
            return "it exports no action by name" + next
                    + "add export function restore(ctx) and export const kit = { type: 'daemon' }" + OTHER_TYPES
                    + (isProgram ? "; or to run it as a program, " + rename : "");
        }
        Matcher script = MISNAMED_SCRIPT.matcher(name);
        if (script.matches()) {
            return "no kit has such a file name" + next + "rename it to " + script.group(1)
                    + String.valueOf(script.group(2)).toLowerCase(Locale.ROOT);
        }
        if (name.matches(".*\\.(jar|zip)")) {
            return "jars are not loaded from the scripts directory" + next + "ark plugin install " + file;
        }
        if (name.matches(".*\\.(cjs|ts|java)")) {
            return "scripts are JavaScript (.js, .mjs), Python (.py) or executables" + next + "ark kit new --help";
        }
        return name.matches("[^.]+(" + Pattern.quote(FileAccess.CURRENT.scriptEnding()) + ")?")
                ? "it is not executable" + next + FileAccess.CURRENT.howToMakeExecutable(file)
                : "no kit has such a file name" + next + rename + (isProgram ? "" : ", and make it executable");
    }
}

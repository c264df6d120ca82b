package io.genericark.shell.command.page;

import io.genericark.shell.command.syntax.ShownValues;
import io.genericark.text.WrittenCommand;
import java.util.List;
import java.util.stream.Stream;

/**
 * One command of ark. No argument and no value can be taken for an option, whatever a user has typed.
 *
 * @param waits whether it waits for its result unless it gets {@code --no-wait}
 */
record Line(List<String> command, List<String> arguments, List<String> options, boolean waits) {
    /** @param command such as {@code resource start} */
    static Line of(String command, Object... arguments) {
        return new Line(
                List.of(command.split(" ", -1)),
                Stream.of(arguments).map(Object::toString).toList(),
                List.of(),
                false);
    }

    Line with(List<String> more) {
        return new Line(command, join(arguments, more), options, waits);
    }

    Line flag(String name) {
        return new Line(command, arguments, join(options, List.of(name)), waits);
    }

    Line option(String name, Object value) {
        var text = value.toString();
        return isMistakable(text) ? flag(name + "=" + text) : flag(name).flag(text);
    }

    Line waiting() {
        return new Line(command, arguments, options, true);
    }

    Line withoutWaiting() {
        return waits ? flag("--no-wait") : this;
    }

    List<String> words() {
        return arguments.stream().anyMatch(Line::isMistakable)
                ? join(join(command, options), join(List.of("--"), arguments))
                : join(join(command, arguments), options);
    }

    /** The command line as a user would type it, but without passwords. */
    String shown() {
        var written = new WrittenCommand("ark");
        words().stream().map(Line::withoutPassword).forEach(written::word);
        return written.toString();
    }

    private static String withoutPassword(String word) {
        var parts = word.split("=", 2);
        return parts.length == 2 && ShownValues.isHidden(parts[0].replaceFirst(".*/", ""), parts[1])
                ? parts[0] + "=***"
                : word;
    }

    private static boolean isMistakable(String word) {
        return word.isEmpty() || word.startsWith("-") || word.startsWith("@");
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}

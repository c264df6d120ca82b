package io.genericark.shell.command.syntax;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A spelling of an earlier release, and today's. A line is respelled before it is parsed, so the grammar, and with it help and completion,
 * has only today's. Pure.
 *
 * @param shown a word in capitals stands for the first argument, which the released command requires
 */
public record Alias(List<String> released, List<String> shown) {
    /** The first row that matches applies. No row is ever removed. */
    public static final List<Alias> ALL = List.of(
            row("restore", "resource start"),
            row("remove", "resource stop"),
            row("resource move", "switchover"),
            row("apply", "switchover --from-plan PLAN-ID"),
            row("resource preflight", "doctor TAG"),
            row("resource plan", "doctor TAG --plan"),
            row("rehearse", "doctor --deep"),
            row("vip trace", "vip verify --hops"),
            row("events", "history events"),
            row("audit", "history audit"),
            row("report", "history report"),
            row("explain", "why --messages"),
            row("quorum status", "cluster quorum"),
            row("quorum", "cluster quorum"),
            row("store", "cluster store"),
            row("data status", "data"),
            row("node standby", "node drain --force"),
            row("cluster upgrade", "cluster finish-upgrade"));

    /** The options with a value that may come before the name of a command, or before an argument that the table names. */
    private static final Set<String> WITH_VALUE =
            Set.of("--socket", "-o", "--output", "--node", "--reason", "--timeout");

    private static Alias row(String released, String shown) {
        return new Alias(List.of(released.split(" ", -1)), List.of(shown.split(" ", -1)));
    }

    /** The alias that a line uses, if any. */
    public static Optional<Alias> in(List<String> line) {
        var names = withoutOptions(line);
        for (var alias : ALL) {
            if (Collections.indexOfSubList(names, alias.released) == 0) {
                return Optional.of(alias);
            }
        }
        return Optional.empty();
    }

    /** The line in today's spelling. */
    public static List<String> respell(List<String> line) {
        var alias = in(line);
        return alias.isPresent() ? alias.get().replaceIn(line) : line;
    }

    /** The line without its options and their values, so that the words that name the command come first. */
    public static List<String> withoutOptions(List<String> line) {
        var words = new ArrayList<String>();
        for (int at : positions(line)) {
            words.add(line.get(at));
        }
        return words;
    }

    /** The words that name today's command. */
    public List<String> command() {
        return shown.stream()
                .takeWhile(word -> Character.isLowerCase(word.charAt(0)))
                .toList();
    }

    /** The label of the required argument, if the line lacks it. Without it, today's command would do something else. */
    public Optional<String> missingIn(List<String> line) {
        return positions(line).size() > released.size()
                ? Optional.empty()
                : shown.stream().filter(Alias::isArgument).findFirst();
    }

    private List<String> replaceIn(List<String> line) {
        var positions = positions(line);
        var replaced = new ArrayList<>(positions.subList(0, released.size()));
        var words = new ArrayList<>(line.subList(0, positions.getFirst()));
        for (var word : shown) {
            if (!isArgument(word)) {
                words.add(word);
            } else if (positions.size() > released.size()) {
                replaced.add(positions.get(released.size()));
                words.add(line.get(replaced.getLast()));
            }
        }
        for (int at = positions.getFirst(); at < line.size(); at++) {
            if (!replaced.contains(at)) {
                words.add(line.get(at));
            }
        }
        return words;
    }

    private static boolean isArgument(String word) {
        return Character.isUpperCase(word.charAt(0));
    }

    /** The positions of the words that are neither an option nor its value. */
    private static List<Integer> positions(List<String> line) {
        var positions = new ArrayList<Integer>();
        for (var at = 0; at < line.size(); at += WITH_VALUE.contains(line.get(at)) ? 2 : 1) {
            if (!line.get(at).startsWith("-")) {
                positions.add(at);
            }
        }
        return positions;
    }
}

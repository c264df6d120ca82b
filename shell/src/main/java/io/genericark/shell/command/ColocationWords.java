package io.genericark.shell.command;

import io.genericark.core.Colocation;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Beside what a resource may run, as it is written: {@code never-with=db,batch}. Typed like all other policies of a resource. Pure. */
final class ColocationWords {
    static final String KNOWN = "avoid=TAG,... never-with=TAG,... only-with=TAG,...";

    private static final Set<String> NAMES = of(Colocation.ANY).keySet();

    private ColocationWords() {}

    /** Takes those words out of the policies of a resource that are about its neighbours. */
    static Map<String, String> takeFrom(Map<String, String> policies) {
        return PolicyWords.take(policies, NAMES);
    }

    /** The same with these settings changed. */
    static Colocation change(Colocation from, Map<String, String> words) {
        var colocation = from;
        for (var word : words.entrySet()) {
            var others = tags(word.getKey(), word.getValue());
            colocation = switch (word.getKey()) {
                case "avoid" -> colocation.avoiding(others);
                case "never-with" -> colocation.neverWith(others);
                case "only-with" -> colocation.onlyWith(others);
                default -> throw new IllegalArgumentException(word.getKey());
            };
        }
        return colocation;
    }

    private static SortedSet<Tag> tags(String name, String value) {
        if (value.isEmpty()) {
            return new TreeSet<>();
        }
        try {
            return Arrays.stream(value.split(",", -1)).map(Tag::new).collect(Collectors.toCollection(TreeSet::new));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    Exit.USAGE, Message.of("policy {} must be tags such as db,batch, or empty, not {}", name, value));
        }
    }

    /** All settings, as {@link #change} takes them. */
    static Map<String, String> of(Colocation colocation) {
        var words = new LinkedHashMap<String, String>();
        words.put("avoid", text(colocation.avoid()));
        words.put("never-with", text(colocation.neverWith()));
        words.put("only-with", text(colocation.onlyWith()));
        return words;
    }

    private static String text(SortedSet<Tag> others) {
        return others.stream().map(Tag::value).collect(Collectors.joining(","));
    }
}

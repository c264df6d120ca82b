package io.genericark.shell.migration;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Hands out valid names of kits, nodes or secrets. They become file names, so they differ in more than case. For one thread. */
final class AsciiNames {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    /** Leaves room for a number. */
    private static final int LONGEST_STEM = 56;

    private final Set<String> taken = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> expected = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * @param taken names that are never handed out
     * @param expected names that may be asked for later; a name that has to be made up is none of them
     */
    AsciiNames(Collection<String> taken, Collection<String> expected) {
        this.taken.addAll(taken);
        this.expected.addAll(expected);
    }

    /** The name, if it is valid and free. Otherwise one that is made of it, or of the first substitute with usable characters. */
    String take(String name, String... substitutes) {
        if (VALID.matcher(name).matches() && taken.add(name)) {
            return name;
        }
        var stem = Stream.concat(Stream.of(name), Stream.of(substitutes))
                .map(AsciiNames::stem)
                .filter(each -> !each.isEmpty())
                .findFirst()
                .orElseThrow();
        var free = stem;
        for (var number = 2; expected.contains(free) || taken.contains(free); number++) {
            free = stem + "-" + number;
        }
        taken.add(free);
        return free;
    }

    private static String stem(String name) {
        var valid = name.replaceAll("[^A-Za-z0-9._]+", "-").replaceFirst("^[._-]+", "");
        return valid.substring(0, Math.min(valid.length(), LONGEST_STEM)).replaceFirst("[._-]+$", "");
    }
}

package io.genericark.shell.interactive;

import java.util.List;
import java.util.Locale;

/** A filter after {@code |}. Pure. */
sealed interface Filter {
    int LINES = 10;
    String GREP = "grep";
    String HEAD = "head";
    String TAIL = "tail";
    String LESS = "less";

    List<String> apply(List<String> lines);

    /** Lines that contain the text, ignoring case; or all others. */
    record Grep(String text, boolean isInverted) implements Filter {
        @Override
        public List<String> apply(List<String> lines) {
            var wanted = text.toLowerCase(Locale.ROOT);
            return lines.stream()
                    .filter(l -> l.toLowerCase(Locale.ROOT).contains(wanted) != isInverted)
                    .toList();
        }
    }

    /** The first lines. */
    record Head(int count) implements Filter {
        @Override
        public List<String> apply(List<String> lines) {
            return lines.stream().limit(count).toList();
        }
    }

    /** The last lines. */
    record Tail(int count) implements Filter {
        @Override
        public List<String> apply(List<String> lines) {
            return lines.subList(Math.max(0, lines.size() - count), lines.size());
        }
    }

    /** All lines. As the last filter, it asks for a pager. */
    record Less() implements Filter {
        @Override
        public List<String> apply(List<String> lines) {
            return lines;
        }
    }

    static Filter of(List<String> words) {
        var name = words.getFirst();
        var arguments = words.subList(1, words.size());
        if (name.equals(GREP) && !arguments.isEmpty()) {
            var options = arguments.subList(0, arguments.size() - 1);
            if (options.stream().allMatch(option -> option.matches("-[iv]+"))) {
                return new Grep(arguments.getLast(), options.stream().anyMatch(option -> option.contains("v")));
            }
        }
        var count = String.join(" ", arguments).replaceFirst("^(-n ?|-)", "");
        if ((name.equals(HEAD) || name.equals(TAIL)) && count.matches("\\d{0,6}")) {
            var lines = count.isEmpty() ? LINES : Integer.parseInt(count);
            return name.equals(HEAD) ? new Head(lines) : new Tail(lines);
        }
        if ((name.equals(LESS) || name.equals("more")) && arguments.isEmpty()) {
            return new Less();
        }
        throw new IllegalArgumentException("'| " + String.join(" ", words)
                + "' is not supported; use | grep [-v] TEXT, | head [N], | tail [N] or | less");
    }
}

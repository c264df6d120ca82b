package io.genericark.shell.pacemaker;

/** Pacemaker's arithmetic of scores. */
final class Score {
    static final long INFINITY = 1_000_000;

    private Score() {}

    /** Minus infinity wins against everything, and infinity against any number. */
    static long sum(long one, long other) {
        if (one <= -INFINITY || other <= -INFINITY) {
            return -INFINITY;
        }
        return one >= INFINITY || other >= INFINITY ? INFINITY : Math.clamp(one + other, -INFINITY, INFINITY);
    }

    /** A number, or a word for one. Anything else is 0. */
    static long of(String text) {
        return switch (text.strip()) {
            case "INFINITY", "+INFINITY", "infinity", "+infinity" -> INFINITY;
            case "-INFINITY", "-infinity", "red" -> -INFINITY;
            default -> {
                try {
                    yield Math.clamp(Long.parseLong(text.strip()), -INFINITY, INFINITY);
                } catch (NumberFormatException e) {
                    yield 0;
                }
            }
        };
    }
}

package io.genericark.guard;

import io.genericark.guard.Answer.Armed;
import io.genericark.guard.Answer.Held;
import io.genericark.guard.Answer.Late;
import io.genericark.guard.Answer.LeftRunning;
import io.genericark.guard.Answer.LettingGo;
import io.genericark.guard.Answer.Notice;
import io.genericark.guard.Answer.Priority;
import io.genericark.guard.Answer.Ready;
import io.genericark.guard.Answer.Refused;
import io.genericark.guard.Answer.ReleaseDone;
import io.genericark.guard.Answer.Removed;
import io.genericark.guard.Answer.TooLate;
import io.genericark.release.FailedRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers as lines of text. */
final class AnswerLines {
    private AnswerLines() {}

    static String format(Answer answer) {
        return switch (answer) {
            case Ready(Priority priority) -> "ready " + lower(priority);
            case Armed(long untilNanos) -> "armed " + untilNanos;
            case TooLate(long untilNanos) -> "too-late " + untilNanos;
            case Answer.Shortened() -> "shortened";
            case Answer.Frozen() -> "frozen";
            case LettingGo(ReleaseReport.Cause cause) -> "letting-go " + lower(cause);
            case ReleaseDone(long number, ReleaseOutcome outcome, long took) ->
                "let-go-done " + number + " " + took + " " + words(outcome, "left");
            case LeftRunning() -> "left-running";
            case Removed(String tag, ReleaseOutcome outcome) ->
                "removed " + LineEscape.of(tag) + " " + words(outcome, "failed");
            case Answer.NothingFound(String tag) -> "nothing-found " + LineEscape.of(tag);
            case Late(long millis) -> "late " + millis;
            case Notice(Notice.Kind kind, List<String> values, String why, String next) ->
                Stream.concat(Stream.of(why, next), values.stream())
                        .map(LineEscape::of)
                        .collect(Collectors.joining(" ", "notice " + kind + " ", ""));
            case Held(String what) -> "held " + oneLine(what);
            case Refused(String why) -> "refused " + oneLine(why);
        };
    }

    /** The answer of a line; an IllegalArgumentException says what is wrong with it. */
    static Answer parse(String line) {
        int space = line.indexOf(' ');
        String verb = space < 0 ? line : line.substring(0, space);
        String rest = space < 0 ? "" : line.substring(space + 1);
        return switch (verb) {
            case "ready" -> new Ready(Priority.valueOf(upper(rest)));
            case "armed" -> new Armed(Long.parseLong(rest));
            case "shortened" -> new Answer.Shortened();
            case "frozen" -> new Answer.Frozen();
            case "letting-go" -> new LettingGo(ReleaseReport.Cause.valueOf(upper(rest)));
            case "too-late" -> new TooLate(Long.parseLong(rest));
            case "let-go-done" -> {
                int first = at(rest, rest.indexOf(' '));
                int second = at(rest, rest.indexOf(' ', first + 1));
                yield new ReleaseDone(
                        Long.parseLong(rest.substring(0, first)),
                        outcome(rest.substring(second + 1)),
                        Long.parseLong(rest.substring(first + 1, second)));
            }
            case "left-running" -> new LeftRunning();
            case "removed" -> {
                int first = at(rest, rest.indexOf(' '));
                yield new Removed(LineEscape.text(rest.substring(0, first)), outcome(rest.substring(first + 1)));
            }
            case "nothing-found" -> new Answer.NothingFound(LineEscape.text(rest));
            case "late" -> new Late(Long.parseLong(rest));
            case "notice" -> notice(rest);
            case "held" -> new Held(rest);
            case "refused" -> new Refused(rest);
            default -> throw new IllegalArgumentException("unknown answer '" + verb + "'");
        };
    }

    private static int at(String text, int space) {
        if (space < 0) {
            throw new IllegalArgumentException("'" + text + "' is cut short");
        }
        return space;
    }

    private static String words(ReleaseOutcome outcome, String otherwise) {
        return switch (outcome) {
            case ReleaseOutcome.Done() -> "ok";
            case ReleaseOutcome.Left(List<FailedRelease> leftovers) ->
                otherwise
                        + leftovers.stream()
                                .map(each -> " " + LineEscape.of(each.tag()) + " " + LineEscape.of(each.why()))
                                .collect(Collectors.joining());
        };
    }

    private static ReleaseOutcome outcome(String text) {
        if (text.equals("ok")) {
            return new ReleaseOutcome.Done();
        }
        List<String> words = List.of(text.split(" ", -1));
        List<FailedRelease> leftovers = new ArrayList<>();
        for (int i = 1; i + 1 < words.size(); i += 2) {
            leftovers.add(new FailedRelease(LineEscape.text(words.get(i)), LineEscape.text(words.get(i + 1))));
        }
        return new ReleaseOutcome.Left(leftovers);
    }

    private static Notice notice(String text) {
        List<String> words = List.of(text.split(" ", -1));
        if (words.size() < 3) {
            throw new IllegalArgumentException("'" + text + "' is not a notice");
        }
        return new Notice(
                Notice.Kind.valueOf(words.get(0)),
                words.stream().skip(3).map(LineEscape::text).toList(),
                LineEscape.text(words.get(1)),
                LineEscape.text(words.get(2)));
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static String upper(String text) {
        return text.toUpperCase(Locale.ROOT);
    }
}

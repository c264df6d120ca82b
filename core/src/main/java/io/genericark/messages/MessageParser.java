package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads English back, to translate a text that arrives without its template: from the kit-host, the guard or an exception. What it
 * returns has no id, so no decision and no number depends on it. Of several readings it takes the one that leaves
 * the least text unexplained, and that rest becomes a literal. Thread-safe.
 */
public final class MessageParser {
    /** The fewest words by which a template is recognized. A kit might write a shorter one by chance, and mean something else. */
    private static final int DISTINCT_WORDS = 3;

    /** The templates with fewer words that are recognized all the same, because the cluster stores them among its reasons. */
    private static final Set<String> SHORT = Set.of(
            "'{}' is outside {}",
            "available kits: {}",
            "cannot read {}: {}",
            "no quorum: {}",
            "not writable: {}",
            "released: {}",
            "scheduled for {}",
            "{} and {}",
            "{} before that: {}",
            "{} failed there",
            "{} is drained",
            "{} is damaged: {}",
            "{} is empty",
            "{} returns to {}",
            "{} was restarted",
            "{} was skipped: {}");

    private static final Set<String> NUMBERED = Stream.of(MessageId.values())
            .filter(id -> !id.number().isEmpty())
            .map(MessageId::template)
            .collect(Collectors.toUnmodifiableSet());

    /** Limits the work for one text. What is not read by then stays as it is. */
    private static final int MOST_STEPS = 20_000;

    /** Limits the stack. */
    private static final int DEEPEST = 24;

    private static final Pattern LIST = Pattern.compile("(?:[^ ]+, |[^ ]*[-_.=:/][^ ]* )++[^ ]+");
    private static final String COMMA = "{}, {}";
    private static final List<String> JOINTS = List.of("{}: {}", "{}; {}", "{}. {}", COMMA, "{} ({})");

    /** A text does not show where a user's reason ends: it is all the rest, unless the cluster has then chosen another node. */
    private static final String END_OF_REASON =
            "(?=(?:, but [^;]*)?; [^ ]+ has the best priority \\([0-9]+\\) of the nodes that can take it|\\z)";

    private static final Pattern REASON =
            Pattern.compile("(?s)(switchover to [^ ]+ requested: |switchover of [^ ]+ to [^;]+? because of )"
                    + "(?!(?:drill [0-9]+|scheduled for [0-9][-+:0-9A-Z ]*)" + END_OF_REASON + ")(.+?)"
                    + END_OF_REASON);

    /** Where a reason or advice may follow a sentence. */
    public static final Pattern END_OF_CLAUSE = Pattern.compile("[:;.,]( |\\z)| \\(|\\z");

    /** Stands for the spaces of a user's reason, which so is one word. */
    private static final char GLUE = '\uFFFF';

    private final Set<String> phrases;
    private final List<Template> templates;

    /** @param unknown how many characters no template explains */
    private record Reading(Message message, int unknown, boolean isKnown) {
        static Reading of(String text, int unknown, boolean isKnown) {
            return new Reading(Message.literal(text.replace(GLUE, ' ')), unknown, isKnown);
        }
    }

    public MessageParser(Collection<String> known) {
        phrases = Set.copyOf(known);
        templates = Stream.concat(known.stream(), JOINTS.stream())
                .distinct()
                .map(Template::of)
                .filter(template -> template.words() > 0 || JOINTS.contains(template.text()) || isEnding(template))
                .sorted((a, b) -> a.length() == b.length() ? a.text().compareTo(b.text()) : b.length() - a.length())
                .toList();
    }

    /** A message with this text. It is a literal if no template fits, or if it continues a sentence that is not ark's. */
    public Message parse(String text) {
        var message = read(text, "");
        var first = message.template().matches("\\{}(\\. |, but ).*")
                ? message.values().getFirst()
                : message;
        return first.isLiteral() && first.template().contains(" ") ? Message.literal(text) : message;
    }

    /** Parses a text that is known to be ark's own, so that even the shortest template may be the whole of it. */
    public Message parseOwn(String text) {
        return read(text, glued(text));
    }

    private Message read(String text, String own) {
        var glued = glued(text);
        return new Search(glued, own).read(glued).map(Reading::message).orElse(Message.literal(text));
    }

    private static String glued(String text) {
        return REASON.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) + String.valueOf(found.group(2)).replace(' ', GLUE)));
    }

    /** The longest of the templates with which the text begins. A reason or advice may follow it. */
    public Optional<String> beginning(String text) {
        return templates.stream()
                .filter(template -> template.words() > 0 && template.begins(text))
                .map(Template::text)
                .findFirst();
    }

    /** The reading of one text. */
    private final class Search {
        private final List<Template> candidates;
        private final Map<String, Optional<Reading>> readings = new HashMap<>();
        private final String own;
        private int steps;
        private int depth;

        Search(String whole, String own) {
            this.own = own;
            candidates = templates.stream()
                    .filter(each -> each.places() > 0 && each.mayBeIn(whole))
                    .toList();
        }

        Optional<Reading> read(String text) {
            if (phrases.contains(text)) {
                return Optional.of(new Reading(Message.dynamic(text), 0, true));
            }
            var known = readings.get(text);
            if (known != null) {
                return known;
            }
            if (depth == DEEPEST) {
                return Optional.empty();
            }
            depth++;
            Reading best = null;
            for (var template : candidates) {
                if ((best == null || best.unknown() > 0)
                        && text.startsWith(template.literal(0))
                        && text.endsWith(template.literal(template.places()))
                        && template.mayBeIn(text)) {
                    best = better(best, fill(template, text, template.literal(0).length(), List.of()));
                }
            }
            depth--;
            readings.put(text, Optional.ofNullable(best));
            return Optional.ofNullable(best);
        }

        /** The best reading that has these first values, and its next value at {@code from}. */
        private @Nullable Reading fill(Template template, String text, int from, List<Reading> values) {
            var place = values.size();
            if (place == template.places()) {
                return (text.equals(own) && template.words() > 0) || isCredible(template, values)
                        ? whole(template, values)
                        : null;
            }
            var next = template.literal(place + 1);
            var first = place + 1 == template.places() ? text.length() - next.length() : text.indexOf(next, from);
            Reading best = null;
            for (var end = first; end >= from && steps < MOST_STEPS; end = Template.after(text, next, end)) {
                if (next.isEmpty() && end > from && end < text.length() && " :;.,".indexOf(text.charAt(end)) < 0) {
                    continue; // two values in a row do not meet inside a word
                }
                steps++;
                var value = value(template, place, text.substring(from, end));
                if (value != null) {
                    var more = new ArrayList<>(values);
                    more.add(value);
                    best = better(best, fill(template, text, end + next.length(), more));
                }
                if (best != null && best.unknown() == 0) {
                    break;
                }
            }
            return best;
        }

        private @Nullable Reading value(Template template, int place, String text) {
            if (text.isEmpty()) {
                return template.takesNothing(place) ? Reading.of(text, 0, false) : null;
            }
            var followsValue = place > 0 && template.literal(place).isEmpty();
            var isEnding = followsValue || (template.takesNothing(place) && " :;.,".indexOf(text.charAt(0)) >= 0);
            if (text.indexOf(' ') < 0) {
                return isEnding ? null : Reading.of(text, 0, false);
            }
            var isClause = template.takesClause(place);
            if (!isClause && !isEnding && !Template.isPhrase(text)) {
                return null;
            }
            var reading = read(text);
            if (reading.isPresent()) {
                return reading.get();
            }
            return !isEnding
                            && (isClause
                                    || (template.words() >= DISTINCT_WORDS && Template.isNames(text))
                                    || isList(text))
                    ? Reading.of(text, text.length(), text.startsWith("ark ") && template.words() > 0)
                    : null;
        }
    }

    private static boolean isCredible(Template template, List<Reading> values) {
        if (template.words() < DISTINCT_WORDS && template.text().contains("Next")) {
            var advice = values.getLast(); // that of a kit keeps its label
            return advice.isKnown() || Template.isNames(advice.message().text());
        }
        return template.words() >= DISTINCT_WORDS
                || SHORT.contains(template.text())
                || hasKnownClause(template, values)
                || isEnding(template)
                || (template.words() > 0 && isAmount(values))
                || NUMBERED.contains(template.text());
    }

    /**
     * Whether one of the clauses among the values is known. A comma also joins the words of a kit, so nothing next to it may be unknown,
     * except in parentheses.
     */
    private static boolean hasKnownClause(Template template, List<Reading> values) {
        if (template.text().equals(COMMA)
                && values.stream()
                        .anyMatch(value ->
                                value.unknown() > 0 && !value.message().text().endsWith(")"))) {
            return false;
        }
        return IntStream.range(0, values.size())
                .anyMatch(place ->
                        template.takesClause(place) && values.get(place).isKnown());
    }

    /** Whether the text is a list of names that no one would take for words. */
    private static boolean isList(String text) {
        return LIST.matcher(text).matches();
    }

    /** Whether the template only ever continues another one. */
    private static boolean isEnding(Template template) {
        return template.text().startsWith(" ") || template.text().startsWith("; ");
    }

    private static boolean isAmount(List<Reading> values) {
        return values.size() == 1 && values.getFirst().message().template().matches("[0-9][0-9.]*[a-z]{0,2}|\\?");
    }

    private static Reading whole(Template template, List<Reading> values) {
        return new Reading(
                new Message(
                        template.text(), values.stream().map(Reading::message).toList()),
                values.stream().mapToInt(Reading::unknown).sum(),
                true);
    }

    private static @Nullable Reading better(@Nullable Reading first, @Nullable Reading second) {
        return first == null || (second != null && second.unknown() < first.unknown()) ? second : first;
    }

    /**
     * An English template, prepared for finding it in a text. A place between punctuation takes a clause, which may be a kit's own words. A
     * place inside a sentence takes only a name or a short phrase, so the words of a kit cannot pass for the sentence around them.
     */
    private record Template(String text, List<String> literals, List<Boolean> clauses, long words, String longest) {
        private static final String PLACE = "{}";
        private static final Pattern BEFORE_CLAUSE = Pattern.compile("(?s)|.*([:;.,?] |\\(|\\?|(although|but|then) )");
        private static final Pattern AFTER_CLAUSE = Pattern.compile("(?s)|([:;.,)]| \\(| Next: ).*");
        private static final Pattern WORD = Pattern.compile("\\b(?!a\\b)[A-Za-z]+");
        private static final Set<String> PROSE = Set.of(
                "an are be been cannot could does for from has have in is it its no not of on the to was with would"
                        .split(" ", -1));

        static Template of(String text) {
            var literals = List.of(text.split(Pattern.quote(PLACE), -1));
            var clauses = IntStream.range(1, literals.size())
                    .mapToObj(next ->
                            BEFORE_CLAUSE.matcher(literals.get(next - 1)).matches()
                                    && AFTER_CLAUSE.matcher(literals.get(next)).matches())
                    .toList();
            var longest = Collections.max(literals, Comparator.comparingInt(String::length));
            return new Template(
                    text, literals, clauses, WORD.matcher(text).results().count(), longest);
        }

        int places() {
            return literals.size() - 1;
        }

        /** The text before this place; with {@link #places}, the text after the last one. */
        String literal(int place) {
            return literals.get(place);
        }

        /** The number of characters that are its own. */
        int length() {
            return text.length() - places() * PLACE.length();
        }

        boolean takesClause(int place) {
            return clauses.get(place);
        }

        /** True for an optional ending, as in {@code stop of {} requested{}}. */
        boolean takesNothing(int place) {
            return place > 0 && !literal(place).endsWith(" ");
        }

        /** False if it cannot be any part of this text. */
        boolean mayBeIn(String whole) {
            return whole.contains(longest) && literals.stream().allMatch(whole::contains);
        }

        /** Whether the message begins with this sentence. A reason or advice may follow. */
        boolean begins(String message) {
            return message.startsWith(literal(0))
                    && begins(message, 0, literal(0).length());
        }

        private boolean begins(String message, int place, int from) {
            if (place == places()) {
                return END_OF_CLAUSE
                        .matcher(message)
                        .region(from, message.length())
                        .lookingAt();
            }
            var isClause = place > 0 && takesClause(place);
            var next = literal(place + 1);
            for (var end = message.indexOf(next, from); end >= from; end = after(message, next, end)) {
                var value = message.substring(from, end);
                if (!isClause && !isNames(value)) {
                    return false;
                }
                if ((end > from || takesNothing(place)) && begins(message, place + 1, end + next.length())) {
                    return true;
                }
            }
            return false;
        }

        /** The next position of a literal after this one, or -1. */
        static int after(String text, String literal, int position) {
            return position < text.length() ? text.indexOf(literal, position + 1) : -1;
        }

        /** True for one word, and for a list of names or settings. */
        static boolean isNames(String value) {
            return value.indexOf(' ') < 0
                    || (isPhrase(value)
                            && Stream.of(withoutParentheses(value).split(" ", -1))
                                    .noneMatch(PROSE::contains));
        }

        /** True if it has no end of a clause, except in parentheses. */
        static boolean isPhrase(String value) {
            var rest = withoutParentheses(value);
            return !rest.contains(": ") && !rest.contains("; ") && !rest.contains(". ");
        }

        private static String withoutParentheses(String value) {
            var open = value.indexOf(" (");
            var close = value.lastIndexOf(')');
            return open < 0 || close < open ? value : value.substring(0, open) + value.substring(close + 1);
        }
    }
}

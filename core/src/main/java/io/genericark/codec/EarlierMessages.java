package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.messages.MessageCatalogue;
import io.genericark.messages.MessageParser;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;

/**
 * Reads the messages of format levels up to 10, which have no ids, and writes them as 0.7.0 does until the upgrade is finished. <b>This is
 * the only class that finds an id or a number by words.</b> It has them from {@code earlier-words.txt}, so today's templates may change.
 * Thread-safe.
 *
 * <p>Such a message is a code with values, a template with values, or a string. A string of one word is a literal and a longer one is not.
 * The opposite case is written as a template without values.
 */
public final class EarlierMessages {
    private static final String PLACE = "{}";

    /** The codes that were also stored as one text, with the values in it. None is so plain that a kit would write it by chance. */
    private static final Set<MessageId> IN_ONE_TEXT = EnumSet.of(
            MessageId.NODE_SUSPECTED,
            MessageId.CUT_OFF,
            MessageId.WRONG_FENCING_TARGET,
            MessageId.KIT_HOST_DOWN,
            MessageId.DESTINATION_UNREACHED,
            MessageId.STORE_UNUSABLE,
            MessageId.STORE_UNUSABLE_WITHOUT_LEASE,
            MessageId.CHECK_FAILED,
            MessageId.CHECK_INCONCLUSIVE,
            MessageId.CHECK_UNANSWERED,
            MessageId.SERVICE_SILENT,
            MessageId.SILENT_SERVICE_STAYS,
            MessageId.REHEARSAL_WORSE,
            MessageId.PLAN_NOT_REHEARSED);

    /** The ids that levels 7 to 10 store as a code. Only these are sure to be the same on all replicas of those levels. */
    private static final Set<MessageId> CODES = Stream.concat(
                    IN_ONE_TEXT.stream(),
                    Stream.of(
                            MessageId.NODE_STOPPING,
                            MessageId.NODE_STOPPING_UNPROTECTED,
                            MessageId.NODE_MODE_CHANGED,
                            MessageId.NODE_LOST,
                            MessageId.LAST_WILL,
                            MessageId.STORE_CHOSEN,
                            MessageId.STORE_NOT_CHANGED,
                            MessageId.STORE_ADDED,
                            MessageId.GIVEN_UP,
                            MessageId.SWITCHOVER_REQUESTED,
                            MessageId.NOT_BACK_AFTER_DRILL))
            .collect(Collectors.toUnmodifiableSet());

    /** A problem of a node has the same number on that node and in the cluster. */
    private static final Pattern ON_NODE = Pattern.compile("^on [^ ]+, ");

    private static final Map<String, String> NUMBER_BY_BEGINNING = new HashMap<>();
    private static final Map<String, MessageId> ID_BY_TEMPLATE = new HashMap<>();
    private static final Map<MessageId, String> TEMPLATES = new EnumMap<>(MessageId.class);

    static {
        // A constant that is newer than 0.7.0 is stored in today's words while the upgrade lasts.
        Stream.of(MessageId.values()).forEach(id -> ID_BY_TEMPLATE.put(id.template(), id));
        for (var line : lines()) {
            var fields = line.split(" ", 2);
            var id = MessageId.named(fields[0]);
            if (fields[0].startsWith("ARK")) {
                NUMBER_BY_BEGINNING.put(fields[1], fields[0]);
            } else if (id != null && MessageJson.takesValuesOf(id, fields[1])) {
                ID_BY_TEMPLATE.put(fields[1], id);
                TEMPLATES.put(id, fields[1]);
            }
        }
    }

    /** Holds the parser, which is built on first use: most messages have their templates. */
    private static final class Beginnings {
        static final MessageParser PARSER = new MessageParser(NUMBER_BY_BEGINNING.keySet());
    }

    private record Parts(String template, List<?> values) {}

    private record Coded(MessageId code, List<?> values) {}

    private EarlierMessages() {}

    static List<String> lines() {
        try (var in = Objects.requireNonNull(EarlierMessages.class.getResourceAsStream("earlier-words.txt"))) {
            return new String(in.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read earlier-words.txt", e);
        }
    }

    /** What is written for the message. */
    static Object stored(Message message) {
        var passesForCode = message.id() == null
                && message.values().isEmpty()
                && withCode(message.template()).isPresent();
        return passesForCode ? new Parts(message.template(), List.of()) : storedValue(message);
    }

    private static Object storedValue(Message message) {
        var values = message.values().stream().map(EarlierMessages::storedValue).toList();
        if (hasCode(message)) {
            return new Coded(MessageId.valueOf(message.name()), values);
        }
        var template = template(message);
        if (!values.isEmpty()) {
            return new Parts(template, values);
        }
        var read = string(template);
        return read.isLiteral() == message.isLiteral() && !hasCode(read) ? template : new Parts(template, values);
    }

    static boolean hasCode(Message message) {
        var id = message.id();
        return id != null && CODES.contains(id);
    }

    private static String template(Message message) {
        return TEMPLATES.getOrDefault(message.id(), message.template());
    }

    /** The message in the words of 0.7.0. */
    static Message worded(Message message) {
        var values = message.values().stream().map(EarlierMessages::worded).toList();
        return message.isLiteral() ? message : new Message(template(message), values);
    }

    static Message read(JsonNode tree, DeserializationContext context) {
        if (tree.isString()) {
            return string(tree.stringValue());
        }
        var values = tree.path("values")
                .valueStream()
                .map(value -> read(value, context))
                .toList();
        if (tree.has("code")) {
            return Message.of(context.readTreeAsValue(tree, Coded.class).code(), values.toArray());
        }
        var template = context.readTreeAsValue(tree, Parts.class).template();
        return values.isEmpty() && template.contains(" ") ? Message.literal(template) : identified(template, values);
    }

    private static Message string(String text) {
        return text.contains(" ") ? identified(text, List.of()) : Message.literal(text);
    }

    private static Message identified(String template, List<Message> values) {
        var id = ID_BY_TEMPLATE.get(template);
        if (id == null || values.isEmpty() == template.contains(PLACE)) {
            return new Message(template, values);
        }
        // Below level 7, nothing else tells that a user has typed the reason.
        return id == MessageId.SWITCHOVER_REQUESTED && values.getLast().values().isEmpty()
                ? Message.of(id, values.getFirst(), values.getLast().text())
                : Message.of(id, values.toArray());
    }

    /** An event, or the title of a problem or an alert, that was stored as one text. */
    public static Message sentence(String text) {
        var coded = withCode(text);
        if (coded.isEmpty()) {
            return numbered(identified(text, List.of()));
        }
        var number = numberOf(text); // a longer sentence may begin with the same words
        return number.isPresent() ? coded.get().withNumber(number.get()) : coded.get();
    }

    private static Optional<Message> withCode(String text) {
        return IN_ONE_TEXT.stream()
                .flatMap(id -> values(TEMPLATES.getOrDefault(id, id.template()), text).stream()
                        .map(values -> Message.of(
                                id, values.stream().map(Message::unstructured).toArray())))
                .findFirst();
    }

    /** The values with which the sentence gives this text; empty if it cannot. A value is one word, unless it ends the sentence. */
    private static Optional<List<String>> values(String sentence, String text) {
        var place = sentence.indexOf(PLACE);
        if (place < 0) {
            return text.equals(sentence) ? Optional.of(new ArrayList<>()) : Optional.empty();
        }
        if (!text.regionMatches(0, sentence, 0, place)) {
            return Optional.empty();
        }
        var rest = sentence.substring(place + PLACE.length());
        var literal = rest.contains(PLACE) ? rest.substring(0, rest.indexOf(PLACE)) : rest;
        var end = rest.isEmpty() ? text.length() : text.indexOf(literal, place);
        if (end < 0 || (!rest.isEmpty() && text.substring(place, end).contains(" "))) {
            return Optional.empty();
        }
        var values = values(rest, text.substring(end));
        values.ifPresent(later -> later.addFirst(text.substring(place, end)));
        return values;
    }

    /** Gives the message the number that its opening words have, unless its ids settle that. No literal decides the number. */
    static Message numbered(Message message) {
        if (message.isLiteral() || MessageCatalogue.isNumberSettled(message)) {
            return message;
        }
        var worded = worded(message);
        var number = firstClauses(worded).map(NUMBER_BY_BEGINNING::get).or(() -> numberOf(withoutForeignText(worded)));
        return number.isPresent() ? message.withNumber(number.get()) : message;
    }

    private static Optional<String> numberOf(String text) {
        return Beginnings.PARSER
                .beginning(ON_NODE.matcher(text).replaceFirst(""))
                .or(() -> Beginnings.PARSER.beginning(text))
                .map(NUMBER_BY_BEGINNING::get);
    }

    /** The longest of the listed beginnings that the templates of the message have. */
    private static Optional<String> firstClauses(Message message) {
        var first = message.firstPart();
        if (first.values().isEmpty() && !first.isLiteral() && !NUMBER_BY_BEGINNING.containsKey(first.template())) {
            return Optional.empty();
        }
        return message.forms().stream()
                .map(form -> ON_NODE.matcher(form.template()).replaceFirst(""))
                .flatMap(key ->
                        MessageParser.END_OF_CLAUSE.matcher(key).results().map(end -> key.substring(0, end.start())))
                .filter(NUMBER_BY_BEGINNING::containsKey)
                .max(Comparator.comparingInt(String::length));
    }

    /**
     * The text of the message, with a question mark for each literal of several words. Some words of a sentence, such as a state, were
     * stored as values. So only a literal of one word is kept.
     */
    private static String withoutForeignText(Message message) {
        return message.isLiteral() && !Message.unstructured(message.template()).isLiteral()
                ? "?"
                : message.filled(EarlierMessages::withoutForeignText);
    }
}

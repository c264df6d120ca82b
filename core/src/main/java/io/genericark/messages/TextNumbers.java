package io.genericark.messages;

import io.genericark.core.LegacyTexts;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds the number of a message by its opening words, where no {@link MessageId} tells it. It knows the lines of {@code numbers.txt}, and the
 * templates of the constants, because a cluster below format level 8 stores diagnostics as plain text. Thread-safe.
 */
final class TextNumbers {
    static final TextNumbers SHIPPED = new TextNumbers();

    /** A problem of a node has the same number on that node and in the cluster. */
    private static final Pattern ON_NODE = Pattern.compile("^on [^ ]+, ");

    private final Map<String, String> numberByBeginning = new LinkedHashMap<>();
    private final MessageParser parser;

    private TextNumbers() {
        for (var line : new String(Language.resource("numbers.txt"), StandardCharsets.UTF_8)
                .lines()
                .toList()) {
            if (!line.startsWith("#")) {
                var space = line.indexOf(' ');
                numberByBeginning.put(line.substring(space + 1), line.substring(0, space));
            }
        }
        var listed = numberByBeginning.keySet().stream().collect(Collectors.groupingBy(this::listedNumber));
        for (var id : MessageId.values()) {
            if (listed.getOrDefault(id.number(), List.of()).stream().noneMatch(id.template()::startsWith)) {
                numberByBeginning.put(id.template(), id.number());
            }
        }
        parser = new MessageParser(numberByBeginning.keySet());
    }

    /** Returns how the messages with this number begin. */
    List<String> beginnings(String number) {
        return numberByBeginning.keySet().stream()
                .filter(beginning -> listedNumber(beginning).equals(number))
                .toList();
    }

    /** Returns an empty string if the message has no number. No literal decides the number. */
    String of(Message message) {
        var worded = LegacyTexts.worded(message);
        var number = lookUp(worded);
        return number.isPresent() ? number.get() : of(withoutForeignText(worded));
    }

    String of(String text) {
        return parser.beginning(ON_NODE.matcher(text).replaceFirst(""))
                .or(() -> parser.beginning(text))
                .map(this::listedNumber)
                .orElse("");
    }

    private String listedNumber(String beginning) {
        return numberByBeginning.getOrDefault(beginning, "");
    }

    /** The number of the longest template that is the first clauses of the message. */
    private Optional<String> lookUp(Message message) {
        var first = message.firstPart();
        if (first.values().isEmpty() && !first.isLiteral() && !numberByBeginning.containsKey(first.template())) {
            return Optional.empty();
        }
        return message.forms().stream()
                .filter(form -> !form.isLiteral())
                .map(form -> ON_NODE.matcher(form.template()).replaceFirst(""))
                .flatMap(key ->
                        MessageParser.END_OF_CLAUSE.matcher(key).results().map(end -> key.substring(0, end.start())))
                .filter(numberByBeginning::containsKey)
                .max(Comparator.comparingInt(String::length))
                .map(this::listedNumber);
    }

    /**
     * The text of the message, with a question mark for each literal of several words. Earlier versions send some words of a sentence, such
     * as a state, as values. So only a literal of one word is kept.
     */
    private static String withoutForeignText(Message message) {
        return message.isLiteral() && !Message.unstructured(message.template()).isLiteral()
                ? "?"
                : message.filled(TextNumbers::withoutForeignText);
    }
}

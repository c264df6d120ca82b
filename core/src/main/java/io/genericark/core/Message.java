package io.genericark.core;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A template with values. It is rendered only where it is shown, so that it can be translated there.
 *
 * @param template whole sentences or clauses, in which {@code {}} stands for the next value; without values it is the text, word for
 *     word
 * @param code what identifies it in any wording; null if no code has to recognize it
 */
public record Message(
        String template, List<Message> values, @Nullable MessageCode code) {
    private static final String PLACE = "{}";

    public Message {
        values = List.copyOf(values);
    }

    public Message(String template, List<Message> values) {
        this(template, values, null);
    }

    public static Message of(MessageCode code, @Nullable Object... values) {
        return new Message(code.template(), of("", values).values(), code);
    }

    /** A message among the values stays one; everything else becomes its text. */
    public static Message of(String template, @Nullable Object... values) {
        return new Message(template, Stream.of(values).map(Message::value).toList());
    }

    private static Message value(@Nullable Object value) {
        return value instanceof Message message ? message : new Message(String.valueOf(value), List.of());
    }

    /** All of these messages, separated by semicolons. */
    public static Message joined(List<Message> messages) {
        return messages.size() == 1
                ? messages.getFirst()
                : new Message(String.join("; ", Collections.nCopies(messages.size(), PLACE)), messages);
    }

    /** These names, separated by spaces. */
    public static Message words(Collection<?> names) {
        return of(names.stream().map(Object::toString).collect(Collectors.joining(" ")));
    }

    public boolean isEmpty() {
        return template.isEmpty();
    }

    /** True if it has one of these codes. */
    public boolean is(MessageCode... codes) {
        return Stream.of(codes).anyMatch(each -> each == code);
    }

    /** True if it or any of its parts has a code. */
    public boolean hasCodes() {
        return parts().anyMatch(part -> part.code != null);
    }

    /** Itself, its values, and theirs. */
    public Stream<Message> parts() {
        return Stream.concat(Stream.of(this), values.stream().flatMap(Message::parts));
    }

    /** True if it is the other one, or its last value concludes with that. */
    public boolean concludesWith(Message other) {
        return equals(other) || (!values.isEmpty() && values.getLast().concludesWith(other));
    }

    /** The message that it continues after a semicolon; otherwise itself. */
    public Message firstClause() {
        return !values.isEmpty() && template.startsWith(PLACE + ";") ? values.getFirst() : this;
    }

    /** The message in English. */
    public String text() {
        var text = new StringBuilder();
        var from = 0;
        for (var value : values) {
            var place = template.indexOf(PLACE, from);
            if (place < 0) {
                break;
            }
            text.append(template, from, place).append(value.text());
            from = place + PLACE.length();
        }
        return text.append(template, from, template.length()).toString();
    }

    @Override
    public String toString() {
        return text();
    }
}

package io.genericark.core;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A template with values. It is rendered only where it is shown, so that it can be translated there.
 *
 * @param template whole sentences or clauses, in which {@code {}} stands for the next value; without values it is the text, word for
 *     word
 * @param name the name of its {@link MessageId}, which identifies it in any wording; empty if it has none. It may be a constant that only
 *     another version has: a replica keeps that, because it may have to decide by it after its upgrade
 * @param number that of its id, or the one that another version has given it; empty if it has none. Users see the one that
 *     {@code MessageCatalogue} derives from it
 * @param isLiteral true for a name, a number or the text of a user, which is never translated
 */
public record Message(String template, List<Message> values, String name, String number, boolean isLiteral) {
    public static final Message EMPTY = new Message("", List.of());

    private static final String PLACE = "{}";

    public Message {
        values = List.copyOf(values);
    }

    public Message(String template, List<Message> values) {
        this(template, values, "", "", false);
    }

    public static Message of(MessageId id, @Nullable Object... values) {
        return new Message(
                id.template(), Stream.of(values).map(Message::value).toList(), id.name(), id.number(), false);
    }

    /**
     * A message among the values stays one; everything else becomes a {@linkplain #literal literal}. Error Prone requires a constant
     * template, so that no text of a kit or a user is taken for ark's own words, and translated or numbered.
     */
    public static Message of(@CompileTimeConstant String template, @Nullable Object... values) {
        return dynamic(template, values);
    }

    /**
     * A message whose template is known only at run time, such as a stored one or a word from a table. Unless it has values or a
     * translation, it is read back from English where it is shown. New code passes a constant to {@code of} instead.
     */
    public static Message dynamic(String template, @Nullable Object... values) {
        return new Message(template, Stream.of(values).map(Message::value).toList());
    }

    public static Message of(Exception failure) {
        return unstructured(String.valueOf(failure.getMessage()));
    }

    /**
     * A text that has arrived without its template, and may have sentences of ark in it, which are read back from English where it is shown.
     * One word is a literal. New code passes a template instead.
     */
    public static Message unstructured(String text) {
        return text.contains(" ") ? dynamic(text) : literal(text);
    }

    private static Message value(@Nullable Object value) {
        return value instanceof Message message ? message : literal(String.valueOf(value));
    }

    public static Message literal(String text) {
        return new Message(text, List.of(), "", "", !text.isEmpty());
    }

    /** All of these messages, separated by semicolons. */
    public static Message joined(List<Message> messages) {
        return messages.size() == 1
                ? messages.getFirst()
                : new Message(String.join("; ", Collections.nCopies(messages.size(), PLACE)), messages);
    }

    /** These names, separated by spaces. */
    public static Message words(Collection<?> names) {
        return literal(names.stream().map(Object::toString).collect(Collectors.joining(" ")));
    }

    /** How many values this template takes. */
    public static int places(String template) {
        return (template.length() - template.replace(PLACE, "").length()) / PLACE.length();
    }

    public boolean isEmpty() {
        return template.isEmpty();
    }

    /** The same message with other values. */
    public Message withValues(List<Message> others) {
        return new Message(template, others, name, number, isLiteral);
    }

    /** The same message under this number. */
    public Message withNumber(String other) {
        return new Message(template, values, name, other, isLiteral);
    }

    /** A message that has only this text, and the number of this one. It is a literal if this one is. */
    public Message withText(String text) {
        return new Message(text, List.of(), "", number, isLiteral);
    }

    /** Returns what it is as a whole, or null if this version has no constant for it. */
    public @Nullable MessageId id() {
        return MessageId.named(name);
    }

    /** True if it has one of these ids. */
    public boolean is(MessageId... ids) {
        return Stream.of(ids).anyMatch(id -> id.name().equals(name));
    }

    /** The message itself, its values, and their values in turn. */
    public Stream<Message> parts() {
        return Stream.concat(Stream.of(this), values.stream().flatMap(Message::parts));
    }

    /** True if it is the other one, or its last value concludes with that. */
    public boolean concludesWith(Message other) {
        return equals(other) || (!values.isEmpty() && values.getLast().concludesWith(other));
    }

    /** The part in which its text begins. */
    public Message firstPart() {
        return !values.isEmpty() && template.startsWith(PLACE)
                ? values.getFirst().firstPart()
                : this;
    }

    /** The message that it continues after a semicolon; otherwise itself. */
    public Message firstClause() {
        return !values.isEmpty() && template.startsWith(PLACE + ";") ? values.getFirst() : this;
    }

    /**
     * The keys by which a catalogue may know it: itself, then with the templates of its values written into its own, level by level. All
     * have the same text.
     */
    public List<Message> forms() {
        var forms = new ArrayList<>(List.of(this));
        while (!forms.getLast().values.stream().allMatch(Message::staysValue)) {
            var last = forms.getLast();
            forms.add(new Message(
                    last.filled(value -> value.staysValue() ? PLACE : value.template),
                    last.values.stream()
                            .flatMap(value -> value.staysValue() ? Stream.of(value) : value.values.stream())
                            .toList()));
        }
        return forms;
    }

    private boolean staysValue() {
        return isLiteral || (values.isEmpty() && template.contains(PLACE));
    }

    /** The message in English. */
    public String text() {
        return filled(Message::text);
    }

    /** The template, with this text for each value. */
    public String filled(Function<Message, String> textOf) {
        var text = new StringBuilder();
        var from = 0;
        for (var value : values) {
            var place = template.indexOf(PLACE, from);
            if (place < 0) {
                break;
            }
            text.append(template, from, place).append(textOf.apply(value));
            from = place + PLACE.length();
        }
        return text.append(template, from, template.length()).toString();
    }

    /** Messages are equal if they say the same. The rest does not count, because formats before level 11 store only some of it. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Message that && template.equals(that.template) && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return Objects.hash(template, values);
    }

    @Override
    public String toString() {
        return text();
    }
}

package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A numbered message.
 *
 * @param number such as {@code ARK1101}. It never changes, and is never given to another message
 * @param severity the usual one; a problem that lasts may be worse than the event with the same words
 * @param templates how the message begins, in each of its wordings
 */
public record CatalogueEntry(
        String number, Severity severity, List<String> templates, Explanation english, Explanation japanese) {

    /** Why the message appears, and what an operator should do. */
    public record Explanation(String cause, String action) {}

    public CatalogueEntry {
        templates = List.copyOf(templates);
    }

    public Explanation explanation(Language language) {
        return switch (language) {
            case ENGLISH -> english;
            case JAPANESE -> japanese;
        };
    }

    /** Its wordings, with {@code %1}, {@code %2} for the values. */
    public List<String> texts(Language language) {
        return templates.stream()
                .map(this::whole)
                .map(template -> Message.dynamic(
                        template,
                        IntStream.rangeClosed(1, template.split("\\{}", -1).length - 1)
                                .mapToObj(place -> "%" + place)
                                .toArray()))
                .map(message -> language.text(message.text())) // it may be the beginnings of several templates
                .distinct()
                .toList();
    }

    /** The shortest whole message that begins like this. */
    private String whole(String beginning) {
        return Language.templates().stream()
                .filter(whole -> whole.startsWith(beginning)
                        && MessageCatalogue.numberOf(whole).equals(number))
                .min(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .orElse(beginning);
    }
}

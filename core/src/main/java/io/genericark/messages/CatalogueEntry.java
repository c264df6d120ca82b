package io.genericark.messages;

import io.genericark.core.Message;
import io.genericark.core.Severity;
import java.util.List;

/**
 * A numbered message.
 *
 * @param number such as {@code ARK1101}. It never changes, and is never given to another message
 * @param severity the usual one; a problem that lasts may be worse than the event with the same words
 * @param wordings with {@code %1}, {@code %2} for the values
 */
public record CatalogueEntry(
        String number, Severity severity, List<Message> wordings, Explanation english, Explanation japanese) {

    /** Why the message appears, and what an operator should do. */
    public record Explanation(String cause, String action) {}

    public CatalogueEntry {
        wordings = List.copyOf(wordings);
    }

    public Explanation explanation(Language language) {
        return switch (language) {
            case ENGLISH -> english;
            case JAPANESE -> japanese;
        };
    }

    public List<String> texts(Language language) {
        return wordings.stream().map(language::text).distinct().toList();
    }
}

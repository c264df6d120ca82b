package io.genericark.core;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The causes that give a message another number than its {@link MessageId} has. For example, a service that moves because its owner is lost
 * is ARK2220, and one that moves on request is ARK2201.
 *
 * <p>Like an id, a cause is stored as its template and found again by it. So the number follows the constant when that is reworded, and a
 * new constant needs no format level. The words of released versions keep their numbers through {@code numbers.txt}.
 */
public enum MessageCause {
    OWNER_LOST(MessageId.NODE_IS_LOST.template(), Map.of(MessageId.SERVICE_MOVED, 2220)),
    OWNER_RESTARTED("{} was restarted", Map.of(MessageId.SERVICE_MOVED, 2220)),
    /** The cause is written with {@link MessageCode#GIVEN_UP}, which has the same template. */
    GIVEN_UP(MessageId.GIVEN_UP.template(), Map.of(MessageId.SERVICE_MOVED, 2220)),
    NODE_STARTING("{} is starting, and nothing of an earlier run may be left", Map.of(MessageId.RELEASING_ALL, 1213)),
    NODE_LEFT("{} left the cluster cleanly", Map.of(MessageId.RELEASING_ALL, 1213)),
    START_UNCONFIRMED(
            "restore reported success, but quickCheck does not confirm it yet: {}",
            Map.of(MessageId.RESOURCE_OUT_OF_SERVICE, 2120)),
    TARGET_MISSED(
            "in service on {}, not on {}",
            Map.of(
                    MessageId.SWITCHOVER_OPERATION, 2316,
                    MessageId.SWITCHBACK_OPERATION, 2316,
                    MessageId.RESTORE_OPERATION, 2317,
                    MessageId.RESTART_OPERATION, 2317));

    private final String template;

    @SuppressWarnings("ImmutableEnumChecker") // from Map.of
    private final Map<MessageId, Integer> numbers;

    MessageCause(String template, Map<MessageId, Integer> numbers) {
        this.template = template;
        this.numbers = numbers;
    }

    /** The cause that this message is as a whole. The text of a user is none, whatever its words. */
    public static Optional<MessageCause> of(Message message) {
        return Stream.of(values())
                .filter(cause -> !message.isLiteral() && cause.template.equals(message.template()))
                .findFirst();
    }

    /** Whether the number of this message depends on its cause. */
    public static boolean canRenumber(MessageId id) {
        return Stream.of(values()).anyMatch(cause -> cause.numbers.containsKey(id));
    }

    /** The number that the message has with this cause; empty if it keeps its own. */
    public Optional<String> numberOf(MessageId id) {
        return Optional.ofNullable(numbers.get(id)).map(number -> "ARK" + number);
    }

    String template() {
        return template;
    }
}

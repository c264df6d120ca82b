package io.genericark.core.health;

import io.genericark.core.Message;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Joins the refusals of a move's targets, for display only. The owner refuses once for each target, and several targets may have the same
 * reason.
 */
final class RefusalText {
    private RefusalText() {}

    static Message of(Collection<Message> refusals) {
        var nodesByReason = new LinkedHashMap<Message, List<Message>>();
        for (var refusal : withoutRepetitions(refusals)) {
            nodesByReason
                    .computeIfAbsent(withNode(refusal, Message.EMPTY), _ -> new ArrayList<>())
                    .add(refusal);
        }
        return Message.joined(
                nodesByReason.values().stream().map(RefusalText::merged).toList());
    }

    /** A node's refusal may have a duration or a size that changes from one target to the next. */
    private static Collection<Message> withoutRepetitions(Collection<Message> refusals) {
        var distinct = new LinkedHashMap<List<?>, Message>();
        for (var refusal : refusals) {
            var node = refusal.values().stream().limit(1).toList();
            distinct.put(List.of(node, refusal.text().replaceAll("\\b\\d+\\b", "")), refusal);
        }
        return distinct.values();
    }

    private static Message merged(List<Message> same) {
        return same.size() == 1
                ? same.getFirst()
                : withNode(
                        same.getFirst(),
                        Message.literal(same.stream()
                                .map(each -> each.values().getFirst().text())
                                .collect(Collectors.joining(", "))));
    }

    /** The values of a kit's refusal are its node, its resource and its reason. */
    private static Message withNode(Message refusal, Message node) {
        if (refusal.values().size() < 3) {
            return refusal;
        }
        var values = new ArrayList<>(refusal.values());
        values.set(0, node);
        return refusal.withValues(values);
    }
}

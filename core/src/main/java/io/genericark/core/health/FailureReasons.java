package io.genericark.core.health;

import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Why a service has failed on some nodes. A mistake in its definition fails on all of them alike, and is said once.
 *
 * @param nodes in the order of their names
 */
public record FailureReasons(List<NodeId> nodes, Message why) {
    public FailureReasons {
        nodes = List.copyOf(nodes);
    }

    /** One entry for all nodes whose failures differ only in the name of the node. */
    public static List<FailureReasons> of(Map<NodeId, Message> failures) {
        var alike = new LinkedHashMap<Message, List<NodeId>>();
        failures.forEach((node, why) ->
                alike.computeIfAbsent(withoutNode(why), _ -> new ArrayList<>()).add(node));
        return alike.entrySet().stream()
                .map(each -> new FailureReasons(
                        each.getValue(),
                        each.getValue().size() > 1
                                ? each.getKey()
                                : Objects.requireNonNull(
                                        failures.get(each.getValue().getFirst()))))
                .toList();
    }

    private static Message withoutNode(Message why) {
        var values = why.values();
        return why.is(MessageId.GIVEN_UP)
                ? Message.of("{} of {} failed: {}", values.get(0), values.get(1), values.getLast())
                : why;
    }
}

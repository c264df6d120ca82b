package io.genericark.core.health;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.rules.candidates.KitCompatibility;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What one node knows sooner or better than the replicated state.
 *
 * @param problems those of its machine, which it may not have been able to report
 * @param notes the latest reason for the state of each resource that it owns
 * @param remedy how to fix a kit; a node that has the kit knows whether it is a script or a jar
 */
public record LocalKnowledge(
        SortedMap<NodeId, List<Diagnostic>> problems,
        SortedMap<Tag, String> notes,
        Function<KitCompatibility, Message> remedy) {
    public static final LocalKnowledge NONE =
            new LocalKnowledge(Collections.emptySortedMap(), Collections.emptySortedMap(), KitCompatibility::remedy);
}

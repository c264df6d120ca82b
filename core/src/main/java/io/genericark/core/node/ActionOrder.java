package io.genericark.core.node;

import io.genericark.core.Tag;
import io.genericark.core.resource.Action;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One action for the kit-host.
 *
 * @param actionId unique within this incarnation of the node; the answer names it
 * @param epoch the fencing token under which the action may write
 * @param releaseMillis how long the release of the resource may take after the end of the lease
 */
public record ActionOrder(
        long actionId,
        Tag tag,
        String id,
        String kit,
        Action action,
        SortedMap<String, String> parameters,
        long epoch,
        long incarnation,
        long timeoutMillis,
        long releaseMillis) {
    public ActionOrder {
        parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    }
}

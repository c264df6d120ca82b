package io.genericark.shell.view;

import io.genericark.core.ClusterEvent;
import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationKind;
import io.genericark.shell.view.Periods.Period;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** When resources have existed, by the creations and deletions in a history. One that has neither there has always existed. */
final class Lifetimes {
    private final Map<String, List<ClusterEvent>> changesByTag;

    /** @param operations all since the earliest time that will be asked about */
    Lifetimes(List<Operation> operations) {
        changesByTag = operations.stream()
                .filter(operation -> operation.kind() == OperationKind.CHANGE)
                .flatMap(operation -> operation.steps().kept().stream())
                .filter(step -> step.message().is(MessageId.RESOURCE_CREATED, MessageId.RESOURCE_DELETED))
                .sorted(Comparator.comparingLong(ClusterEvent::atMillis))
                .collect(Collectors.groupingBy(ClusterEvent::subject));
    }

    /** The time in which any of these resources existed. */
    Periods of(Collection<Tag> tags) {
        return Periods.of(tags.stream().flatMap(tag -> of(tag).stream()));
    }

    private List<Period> of(Tag tag) {
        var lives = new ArrayList<Period>();
        var since = 0L;
        for (var change : changesByTag.getOrDefault(tag.value(), List.of())) {
            if (change.message().is(MessageId.RESOURCE_CREATED)) {
                since = change.atMillis();
            } else {
                lives.add(new Period(since, change.atMillis()));
                since = Long.MAX_VALUE;
            }
        }
        lives.add(new Period(since, Long.MAX_VALUE));
        return lives;
    }
}

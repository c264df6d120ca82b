package io.genericark.core.history;

import io.genericark.core.ClusterEvent;
import io.genericark.core.MapDraft;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The mutable draft of the open and ended operations while {@link HistoryMachine} derives what one command has changed. Lives inside one
 * call of it.
 */
final class HistoryStep {
    final AppliedCommand applied;
    final OpenOperations before;
    final MapDraft<Tag, Steps> failedChecks;

    /** The hierarchies that the command may affect. */
    final List<Hierarchy> hierarchies;

    final UnclaimedOperations unclaimed;
    final UnconfirmedOutages unconfirmed;

    /** The keys of the hierarchies whose operation {@link NetworkOutages} has dated back in this step. */
    final Set<Tag> datedBack = new TreeSet<>();

    /** The operations of nodes that go on. */
    private final List<Operation> ofNodes = new ArrayList<>();

    /** The operations of hierarchies, in the order of their keys. */
    private final List<Operation> ofHierarchies;

    private final List<Operation> ended = new ArrayList<>();
    private int begun;

    /** Where the events of each subject are in the result: a loss has events for every hierarchy, and each asks for its own. */
    private final Map<String, List<Integer>> eventPositions = new TreeMap<>();

    /** The command of an operator as an operation of its own, unless another one begins or ends with it. */
    private @Nullable Operation change;

    HistoryStep(OpenOperations before, AppliedCommand applied, Scope scope) {
        this.before = before;
        this.applied = applied;
        hierarchies = scope.hierarchies(applied.after());
        ofHierarchies = new ArrayList<>(before.operations().size());
        unclaimed = new UnclaimedOperations(scope.isAll() ? before.operations() : keepUnaffected());
        unconfirmed = new UnconfirmedOutages(before.unconfirmed());
        failedChecks = new MapDraft<>(before.failedChecks());
        var events = applied.result().events();
        for (var position = 0; position < events.size(); position++) {
            eventPositions
                    .computeIfAbsent(events.get(position).subject(), _ -> new ArrayList<>(1))
                    .add(position);
        }
        var changes = applied.changes();
        change = changes.isEmpty() ? null : beginChange(changes);
    }

    /** Carries over the operations of hierarchies that the command cannot affect, and returns the rest. */
    private List<Operation> keepUnaffected() {
        var affected = new ArrayList<Operation>();
        for (var operation : before.operations()) {
            if (operation.kind().isOfNode()) {
                affected.add(operation);
            } else {
                ofHierarchies.add(operation.at(applied.atMillis(), operation.result()));
            }
        }
        for (var hierarchy : hierarchies) {
            var position = position(hierarchy.key());
            if (position < ofHierarchies.size() && key(position).equals(hierarchy.key())) {
                affected.add(ofHierarchies.remove(position));
            }
        }
        return affected;
    }

    /** Where the operation of this hierarchy is, or belongs. */
    private int position(Tag key) {
        var low = 0;
        var high = ofHierarchies.size();
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (key(middle).compareTo(key) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private Tag key(int position) {
        return ofHierarchies.get(position).tags().first();
    }

    private Operation beginChange(List<ClusterEvent> events) {
        var subject = events.getFirst().subject();
        var route = applied.after().nodes().keySet().stream()
                .filter(node -> node.value().equals(subject))
                .findFirst()
                .map(Route::on)
                .orElse(Route.NONE);
        return begin(nextId(), OperationKind.CHANGE, subject, tags(subject), route, Steps.of(events))
                .at(applied.atMillis(), OperationResult.DONE);
    }

    private SortedSet<Tag> tags(String subject) {
        for (var state : List.of(applied.after(), applied.before())) {
            if (!subject.isBlank() && state.knows(new Tag(subject))) {
                return Hierarchies.of(state, new Tag(subject)).members();
            }
        }
        return new TreeSet<>();
    }

    OperationId nextId() {
        return new OperationId(applied.index(), ++begun);
    }

    /** Takes the id of the operator's command for the operation that it begins. The command is then no operation of its own. */
    OperationId takeIdOfRequest() {
        var request = change;
        change = null;
        return request == null ? nextId() : request.id();
    }

    /** Makes the operator's command a step of an open operation, instead of an operation of its own. */
    void dropRequest() {
        change = null;
        begun = begun == 1 ? 0 : begun; // the next operation gets its id
    }

    /** True when an operator's command is about this node. */
    boolean isRequestAbout(NodeId node) {
        return change != null && change.subject().equals(node.value());
    }

    Operation begin(OperationId id, OperationKind kind, String subject, SortedSet<Tag> tags, Route route, Steps steps) {
        var first = steps.kept().isEmpty()
                ? applied.atMillis()
                : steps.kept().getFirst().atMillis();
        return new Operation(
                id,
                kind,
                subject,
                tags,
                route,
                applied.by(),
                first,
                0,
                applied.atMillis(),
                OperationResult.IN_PROGRESS,
                1,
                steps,
                PartialOutage.NONE);
    }

    void put(Operation operation, OperationResult result) {
        put(operation, result, applied.atMillis());
    }

    void put(Operation operation, OperationResult result, long endMillis) {
        var now = operation.at(endMillis, result);
        if (!result.isOpen()) {
            ended.add(now);
        } else if (now.kind().isOfNode()) {
            ofNodes.add(now);
        } else {
            ofHierarchies.add(position(now.tags().first()), now);
        }
    }

    /** What the command led to for any of these resources and nodes. */
    List<ClusterEvent> events(Set<String> subjects) {
        return subjects.stream()
                .flatMap(subject -> eventPositions.getOrDefault(subject, List.of()).stream())
                .sorted()
                .map(applied.result().events()::get)
                .toList();
    }

    HistoryUpdate update() {
        unclaimed
                .rest()
                .forEach(gone ->
                        ended.add(gone.plus(applied.changes()).at(applied.atMillis(), OperationResult.REPLACED)));
        if (change != null) {
            ended.add(change);
        }
        var open = new ArrayList<>(ofNodes);
        open.addAll(ofHierarchies);
        var repetitions = new MapDraft<>(before.repetitions());
        var kept = ended.isEmpty() ? ended : Repetition.deduplicate(repetitions, ended, applied.atMillis());
        unconfirmed.follow(ended, kept);
        var corrected = unconfirmed.narrow(applied, open);
        return new HistoryUpdate(
                new OpenOperations(
                        applied.index(),
                        applied.atMillis(),
                        open,
                        failedChecks.snapshot(),
                        repetitions.snapshot(),
                        unconfirmed.operations()),
                kept,
                corrected);
    }
}

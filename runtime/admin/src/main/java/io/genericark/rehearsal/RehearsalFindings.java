package io.genericark.rehearsal;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the kit of a resource has found in one rehearsal.
 *
 * @param plan what a restore on this node would change
 * @param unchecked what could not be checked, each with the reason
 */
public record RehearsalFindings(List<String> plan, List<Diagnostic> problems, List<Diagnostic> unchecked) {
    public static final RehearsalFindings NONE = new RehearsalFindings(List.of(), List.of(), List.of());

    /** The entry in {@code unchecked} that says that the kit could not make its plan. */
    public static final Message PLAN = Message.of(MessageId.PLAN_NOT_REHEARSED);

    public RehearsalFindings {
        plan = List.copyOf(plan);
        problems = List.copyOf(problems);
        unchecked = List.copyOf(unchecked);
    }

    public RehearsalFindings plus(RehearsalFindings other) {
        return new RehearsalFindings(
                both(plan, other.plan), both(problems, other.problems), both(unchecked, other.unchecked));
    }

    private static <T> List<T> both(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}

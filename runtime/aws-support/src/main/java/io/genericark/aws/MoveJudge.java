package io.genericark.aws;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.MoveTrial.Loss;
import io.genericark.aws.MoveTrial.Write;
import io.genericark.aws.calls.AwsErrors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decides for every AWS kit whether a planned move may go on: not if it would lose a client that is served now. A denied write counts only
 * if clients depend on it. A write that got no verdict counts as allowed, because repairs retry it. A forced move may lose clients, and is
 * refused only if the resource would not start.
 */
final class MoveJudge {

    private static final int MOST_NAMED = 3;

    private MoveJudge() {}

    /**
     * Throws the refusal, if there is one.
     *
     * @param region this node's own
     * @param denials AWS's answers to the writes that it would refuse, by target
     */
    static void judge(MoveTrial trial, String region, Map<String, KitException> denials, boolean isForced)
            throws KitException {
        Optional<Loss> found = isForced ? Optional.empty() : trial.clients().lossWithout(denials.keySet());
        if (found.isEmpty() && trial.clients().startsWithout(denials.keySet())) {
            return;
        }
        Loss loss = found.orElse(new Loss(List.of(), denials.keySet(), ""));
        List<Denial> causes = trial.writes().stream()
                .filter(write -> loss.denied().contains(write.target()))
                .flatMap(write -> Optional.ofNullable(denials.get(write.target())).stream()
                        .map(answer -> new Denial(write, answer)))
                .toList();
        if (causes.isEmpty()) {
            throw new KitException(
                    Kind.DENIED, "the move would cut off clients", listed(loss.clients(), "; "), loss.next());
        }
        Denial first = causes.getFirst();
        String others = causes.size() == 1
                ? ""
                : "; also denied: "
                        + listed(
                                causes.stream()
                                        .skip(1)
                                        .map(it -> it.write().attempt().what())
                                        .toList(),
                                ", ");
        throw new KitException(
                first.answer().kind(),
                loss.clients().isEmpty()
                        ? "this node cannot write to " + region
                        : "the move would cut off the clients in " + listed(loss.clients(), ", "),
                first.answer().what() + ": " + first.answer().why() + others,
                first.advice(),
                first.answer());
    }

    private record Denial(Write write, KitException answer) {

        String advice() {
            return write.permission()
                    .filter(_ -> AwsErrors.isMissingFromRole(answer))
                    .map(it -> "add " + it.statement() + " to the role's policy")
                    .orElse(answer.next());
        }
    }

    private static String listed(List<String> items, String separator) {
        String more = items.size() > MOST_NAMED ? " and " + (items.size() - MOST_NAMED) + " more" : "";
        return items.stream().limit(MOST_NAMED).collect(Collectors.joining(separator, "", more));
    }
}

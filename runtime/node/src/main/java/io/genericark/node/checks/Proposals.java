package io.genericark.node.checks;

import io.genericark.core.command.Command;
import java.util.Optional;
import java.util.function.Function;

/** Filters what the core proposes, whether a command comes alone or in a batch. */
final class Proposals {
    private Proposals() {}

    /** What is left of a proposal after {@code admit} has kept, replaced or dropped each of its commands. */
    static Optional<Command> filter(Command proposal, Function<Command, Optional<Command>> admit) {
        if (proposal instanceof Command.Batch(var commands)) {
            var rest = commands.stream()
                    .flatMap(each -> filter(each, admit).stream())
                    .toList();
            return rest.isEmpty() ? Optional.empty() : Optional.of(new Command.Batch(rest));
        }
        return admit.apply(proposal);
    }
}

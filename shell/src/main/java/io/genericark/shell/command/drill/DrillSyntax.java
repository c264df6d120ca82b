package io.genericark.shell.command.drill;

import io.genericark.core.Message;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.resource.Probe;
import io.genericark.shell.command.syntax.ProbeSyntax;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cases and the probe of a drill, as people write them. Pure; a mistake is a {@link CommandFailure}. */
final class DrillSyntax {
    private DrillSyntax() {}

    /** Completion candidates: the names of the drill cases. */
    static final class CaseNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return cases().map(DrillCase::word).iterator();
        }
    }

    private static Stream<DrillCase> cases() {
        return Stream.of(DrillCase.values()).filter(each -> each != DrillCase.RETURN);
    }

    static DrillCase kind(String word) {
        return cases().filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() -> usage(
                        Message.of("there is no case {}; the cases are {}", word, String.join(" ", new CaseNames()))));
    }

    static Probe probe(@Nullable String address, @Nullable String command) {
        if (address == null) {
            return command == null ? Probe.NONE : new Probe(Probe.Kind.COMMAND, command);
        }
        if (command != null) {
            throw usage(Message.of("a drill has one probe. Next: give --probe or --probe-command"));
        }
        return ProbeSyntax.address(address)
                .orElseThrow(() -> usage(Message.of(
                        "'{}' is no probe; use HOST:PORT, or an http or https URL without a user", address)));
    }

    private static CommandFailure usage(Message problem) {
        return Exit.USAGE.failure(problem);
    }
}

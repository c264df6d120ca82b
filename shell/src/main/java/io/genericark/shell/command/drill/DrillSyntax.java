package io.genericark.shell.command.drill;

import io.genericark.core.Message;
import io.genericark.core.drill.DrillCase;
import io.genericark.core.drill.Probe;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Iterator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The cases and the probe of a drill, as people write them. Pure; a mistake is a {@link CommandFailure}. */
final class DrillSyntax {
    private static final int HIGHEST_PORT = 65_535;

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
        var isHttp = address.startsWith("http://") || address.startsWith("https://");
        var target = isHttp ? address : address.replaceFirst("^tcp://", "");
        var wrong =
                usage(Message.of("'{}' is no probe; use HOST:PORT, or an http or https URL without a user", address));
        try {
            var url = new URI(isHttp ? target : "tcp://" + target);
            var isComplete = isHttp || (url.getPort() > 0 && "".equals(url.getRawPath()));
            if (url.getHost() == null || url.getUserInfo() != null || url.getPort() > HIGHEST_PORT || !isComplete) {
                throw wrong;
            }
            return new Probe(isHttp ? Probe.Kind.HTTP : Probe.Kind.TCP, target);
        } catch (URISyntaxException e) {
            throw wrong;
        }
    }

    private static CommandFailure usage(Message problem) {
        return Exit.USAGE.failure(problem);
    }
}

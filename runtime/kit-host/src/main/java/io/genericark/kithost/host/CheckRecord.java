package io.genericark.kithost.host;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * How the check of a resource has noticed its stopped service on this node: a file with the outcome and the kit's name. It outlasts edits
 * of the kit and restarts. If it is lost, the check only has to prove itself again.
 */
final class CheckRecord {
    private final Path file;
    private final String kit;
    private final Logger log;

    CheckRecord(Path directory, ActionRequest request, Logger log) {
        this.file = directory.resolve(FileAccess.CURRENT.nameFor(request.tag()) + ".check");
        this.kit = Catalogue.bare(request.kit());
        this.log = log;
    }

    /** FAILED or UNANSWERED; empty if the check has not noticed it yet. */
    Optional<Outcome> read() {
        try {
            String line = Files.exists(file) ? Files.readString(file) : "";
            return Stream.of(Outcome.FAILED, Outcome.UNANSWERED)
                    .filter(outcome -> line.equals(line(outcome)))
                    .findFirst();
        } catch (IOException e) {
            log.warn("cannot read {}: {}", file, e.toString());
            return Optional.empty();
        }
    }

    void write(Outcome outcome) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, line(outcome));
        } catch (IOException e) {
            log.warn("cannot save that quickCheck notices a stopped service: {}", e.toString());
        }
    }

    private String line(Outcome outcome) {
        return outcome + " " + kit + "\n";
    }
}

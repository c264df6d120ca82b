package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Asks the virtual IP and every machine for the page of the quick start, again and again, until the machines end. */
final class MachineClient {
    private final Path output;
    private int first;

    MachineClient(Machines machines, List<String> addresses, Duration interval, Path output) throws IOException {
        this.output = output;
        machines.startOutside(
                "exec python3 '%s' %s %s %s"
                        .formatted(
                                Machines.SCRIPTS.resolve("client.py"),
                                interval.toMillis() / 1000.0,
                                Answers.VIP,
                                String.join(" ", addresses)),
                output);
    }

    /** The answers since the last {@link #forget}. */
    Answers answers() throws IOException {
        var text = Files.readString(output);
        var complete = text.substring(0, text.lastIndexOf('\n') + 1);
        return new Answers(
                complete.lines().skip(first).map(Answers.Answer::parse).toList());
    }

    /** Starts a new observation, which begins with an answer at the virtual IP. Returns the node that gave it. */
    String forget() throws IOException {
        first += answers().all().size();
        return awaitAnswer();
    }

    /** Waits for one more answer at the virtual IP, and returns the node that gave it. */
    String awaitAnswer() throws IOException {
        var before = answers().atVip().size();
        return eventually()
                .until(() -> answers().atVip(), now -> now.size() > before)
                .getLast()
                .node();
    }

    void awaitAnswerOf(String node) {
        eventually().until(() -> awaitAnswer().equals(node));
    }
}

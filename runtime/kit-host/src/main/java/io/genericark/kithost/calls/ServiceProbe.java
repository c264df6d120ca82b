package io.genericark.kithost.calls;

import io.genericark.api.Health;
import io.genericark.http.Addresses;
import io.genericark.kitclient.protocol.ProbeFacts;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.process.Platform;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.hc.core5.http.HttpStatus;

/** Asks a service once, as its policy {@code probe} says. Blocks for the timeout at most. */
public record ServiceProbe(ProbeFacts probe, Duration timeout) {

    /** What the shell returns for a program that it cannot run or find. */
    private static final Set<Integer> NOT_RUN = Set.of(126, 127);

    private static final int REACTION_MILLIS = 250;

    /** Keeps an interrupt for the caller. */
    public Health ask(ActionProcesses processes) {
        try {
            return switch (probe.kind()) {
                case HTTP -> overNetwork("GET", this::get);
                case TCP -> overNetwork("connecting to", this::connect);
                case COMMAND -> run(processes);
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Health.unknown("it was interrupted");
        }
    }

    private Health overNetwork(String verb, Callable<Health> request) throws InterruptedException {
        var errors = new HttpErrors(verb, probe.target());
        try {
            Optional<Health> answer = BlockingCalls.call(request, timeout);
            return answer.isPresent() ? answer.get() : errors.silence(silence()).asHealth();
        } catch (IOException e) {
            return errors.of(e).asHealth();
        }
    }

    private String silence() {
        return "no answer within " + timeout.toMillis() + " ms";
    }

    /** A certificate seldom names 127.0.0.1, and no restart cures one that has expired. */
    private Health get() throws IOException, InterruptedException, GeneralSecurityException {
        try (var response =
                HttpExchange.sendToAnyServer(new HttpRequest("GET", URI.create(probe.target()), Map.of(), ""))) {
            return response.status() < HttpStatus.SC_BAD_REQUEST
                    ? Health.healthy()
                    : Health.failed("GET " + probe.target() + " returned HTTP status " + response.status());
        }
    }

    /** The kernel completes connections for a frozen server, too. So the server must react, or at least have accepted this one. */
    private Health connect() throws IOException, InterruptedException {
        var address = URI.create("tcp://" + probe.target());
        String host = Objects.requireNonNull(address.getHost());
        try (Socket socket = new Addresses().open(host, address.getPort(), Duration.ZERO)) {
            boolean isAccepted = false;
            while (!isAccepted) {
                isAccepted = reacts(socket) || !Platform.CURRENT.isAwaitingAccept(socket);
            }
            return Health.healthy();
        }
    }

    /** Most servers greet a client, or hang up on one that has nothing to say. */
    private static boolean reacts(Socket socket) throws IOException {
        try {
            if (!socket.isOutputShutdown()) {
                socket.shutdownOutput();
            }
            socket.setSoTimeout(REACTION_MILLIS);
            var _ = socket.getInputStream().read();
            return true;
        } catch (SocketTimeoutException e) {
            return false;
        } catch (SocketException e) { // a reset, or the caller has given up
            return true;
        }
    }

    private Health run(ActionProcesses processes) throws InterruptedException {
        if (Platform.isWindows()) {
            return Health.unknown("a command as a probe is not supported on Windows; probe a port or a URL");
        }
        ChildResult result = processes.run(ExecRequest.of(List.of("sh", "-c", probe.target()), timeout));
        if (result.succeeded()) {
            return Health.healthy();
        } else if (result.ending() == ChildResult.Ending.TIMED_OUT) {
            return Health.unanswered("its command gave " + silence());
        } else if (result.ending() == ChildResult.Ending.FLOODED) {
            return Health.unknown("its command printed too much");
        }
        String why = "its command ended with exit code " + result.exitCode()
                + (result.lastErrors().isEmpty() ? "" : ": " + result.lastErrors());
        return NOT_RUN.contains(result.exitCode()) ? Health.unknown(why) : Health.failed(why);
    }
}

package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.http.Addresses;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Sends a line to a TCP port for a script, and reads the answer. A failure means to a check what that of an HTTP request does. */
record TcpCalls(KitContext ctx) {
    private static final int MAX_BYTES = 64 * 1024;
    private static final int LAST_PORT = 65_535;
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(5);

    Object request(JsonNode arguments) throws CallError, InterruptedException {
        String address = Arguments.text(arguments, "address");
        int port = arguments.path("port").asInt(0);
        if (port < 1 || port > LAST_PORT) {
            throw new IllegalArgumentException("port must be a number from 1 to " + LAST_PORT);
        }
        String line = Arguments.text(arguments, "line");
        String until = Arguments.text(arguments, "until", "");
        Duration timeout = BlockingCalls.within(Times.of(arguments, "timeout", ANSWER_WITHIN), ctx.timeLeft());
        var errors = new HttpErrors("the request to", address + ":" + port);
        Optional<String> answer;
        try {
            answer = BlockingCalls.call(() -> exchange(address, port, line, until), timeout);
        } catch (IOException e) {
            throw errors.of(e);
        }
        return answer.orElseThrow(
                () -> errors.silence("no answer within " + timeout.toMillis() + " ms" + Times.hint(arguments)));
    }

    /** Most protocols of lines demand CRLF, and the others accept it. */
    private static String exchange(String address, int port, String line, String until)
            throws IOException, InterruptedException {
        try (Socket socket = new Addresses().open(address, port, Duration.ZERO)) {
            String sent = line.isEmpty() || line.endsWith("\n") ? line : line + "\r\n";
            socket.getOutputStream().write(sent.getBytes(StandardCharsets.UTF_8));
            var in = new BufferedInputStream(socket.getInputStream());
            return until.isEmpty() ? before("\n", in).replaceFirst("\r\\z", "") : before(until, in);
        }
    }

    /** An answer also ends with the connection, or at its limit. */
    private static String before(String text, InputStream in) throws IOException {
        byte[] end = text.getBytes(StandardCharsets.UTF_8);
        byte[] answer = new byte[MAX_BYTES];
        int length = 0;
        for (int next; length < MAX_BYTES && (next = in.read()) >= 0; ) {
            answer[length++] = (byte) next;
            if (length >= end.length && Arrays.equals(answer, length - end.length, length, end, 0, end.length)) {
                return new String(answer, 0, length - end.length, StandardCharsets.UTF_8);
            }
        }
        if (length == 0) {
            throw new EOFException();
        }
        return new String(answer, 0, length, StandardCharsets.UTF_8);
    }
}

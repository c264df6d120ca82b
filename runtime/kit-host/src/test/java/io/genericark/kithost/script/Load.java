package io.genericark.kithost.script;

import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Writer;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Clients that write numbers to a service as fast as they can, and remember which ones it has acknowledged. */
final class Load {

    private static final int CLIENTS = 3;
    private static final int WRITES = 30;

    private final AtomicInteger numbers = new AtomicInteger();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    /** One connection. */
    interface Client extends Closeable {
        /** Whether the service has acknowledged the number. */
        boolean write(String number) throws IOException;

        @Override
        default void close() throws IOException {}
    }

    /** What happens to the service. */
    interface Event {
        void happen() throws Exception;
    }

    /** Lets the event happen once some writes are acknowledged. A client writes until then, or until its first failure. */
    void during(Callable<Client> connect, Event event) throws Exception {
        int enough = acknowledged.size() + WRITES;
        AtomicBoolean over = new AtomicBoolean();
        List<FutureTask<String>> clients = new ArrayList<>();
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(new FutureTask<>(() -> write(connect, over)));
            Thread.ofPlatform().daemon().start(clients.getLast());
        }
        try {
            await().atMost(Duration.ofMinutes(1))
                    .until(() ->
                            acknowledged.size() >= enough || clients.stream().anyMatch(FutureTask::isDone));
            for (FutureTask<String> client : clients) {
                if (client.isDone()) {
                    throw new AssertionError("a client ended before the event: " + client.get());
                }
            }
            event.happen();
        } finally {
            over.set(true);
        }
        for (FutureTask<String> client : clients) {
            var _ = client.get(1, TimeUnit.MINUTES);
        }
    }

    /** Returns why it ended. */
    private String write(Callable<Client> connect, AtomicBoolean over) throws Exception {
        try (Client client = connect.call()) {
            while (!over.get()) {
                String number = Integer.toString(numbers.incrementAndGet());
                if (!client.write(number)) {
                    return number + " was not acknowledged";
                }
                acknowledged.add(number);
            }
            return "the event is over";
        } catch (IOException e) {
            return e.toString();
        }
    }

    Set<String> acknowledged() {
        return Set.copyOf(acknowledged);
    }

    /** Puts each number to the URL that ends with it. */
    static Client puts(String prefix) {
        return number -> {
            var request =
                    (HttpURLConnection) URI.create(prefix + number).toURL().openConnection();
            try {
                request.setRequestMethod("PUT");
                request.setDoOutput(true);
                request.getOutputStream().write(number.getBytes(StandardCharsets.UTF_8));
                return request.getResponseCode() == HttpURLConnection.HTTP_CREATED;
            } finally {
                request.disconnect();
            }
        };
    }

    /** A client program that reads one command per line, and prints this line for each that succeeds. */
    static Client session(ProcessBuilder program, UnaryOperator<String> command, String success) throws IOException {
        Process process = program.redirectErrorStream(true).start();
        Writer commands = process.outputWriter(StandardCharsets.UTF_8);
        BufferedReader answers = process.inputReader(StandardCharsets.UTF_8);
        return new Client() {
            @Override
            public boolean write(String number) throws IOException {
                commands.write(command.apply(number) + "\n");
                commands.flush();
                return success.equals(answers.readLine());
            }

            @Override
            public void close() {
                process.destroyForcibly();
            }
        };
    }
}

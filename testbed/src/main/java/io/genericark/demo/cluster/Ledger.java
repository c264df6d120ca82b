package io.genericark.demo.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A small database on SQLite, and a client that inserts a row into it 20 times a second. Thread-safe. */
public final class Ledger implements AutoCloseable {
    private static final long EVERY_MILLIS = 50;
    private static final int OK = 200;
    private static final String SERVER = """
            import http.server, sqlite3, sys

            database = sqlite3.connect("ledger.db")
            database.execute("create table if not exists rows (number integer primary key)")

            class Rows(http.server.BaseHTTPRequestHandler):
                def do_GET(self) -> None:
                    self.answer("\\n".join(str(row[0]) for row in database.execute("select number from rows")))

                def do_PUT(self) -> None:
                    with database:
                        database.execute("insert into rows values (?)", (int(self.path[1:]),))
                    self.answer("")

                def answer(self, text: str) -> None:
                    self.send_response(200)
                    self.send_header("Content-Length", str(len(text)))
                    self.end_headers()
                    self.wfile.write(text.encode())

            http.server.HTTPServer(("127.0.0.1", int(sys.argv[1])), Rows).serve_forever()
            """;

    private final int port = new FreePorts().next();
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong sent = new AtomicLong();
    private final SortedSet<Long> acknowledged = new ConcurrentSkipListSet<>();
    private final Path directory;

    /** Puts the program into the directory that will have the data. */
    public Ledger(Path directory) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve("ledger.py"), SERVER);
    }

    /** The kit and the parameters of its resource. */
    public String resource() {
        return "--kit http-service --param 'command=exec python3 ledger.py %d' --param url=%s --param directory=%s --param log=%s"
                .formatted(port, address(""), directory, directory.resolve("ledger.log"));
    }

    public void startWriting() {
        var _ = clock.scheduleWithFixedDelay(this::insert, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void insert() {
        var row = sent.incrementAndGet();
        ask(HttpRequest.newBuilder(address(Long.toString(row))).PUT(HttpRequest.BodyPublishers.noBody()))
                .ifPresent(_ -> acknowledged.add(row));
    }

    public int acknowledged() {
        return acknowledged.size();
    }

    /** The acknowledged rows that the database does not have. */
    public List<Long> lost() {
        var lost = new TreeSet<>(acknowledged);
        Waiting.untilPresent("the database lists its rows", () -> ask(HttpRequest.newBuilder(address(""))))
                .lines()
                .forEach(row -> lost.remove(Long.valueOf(row)));
        return List.copyOf(lost);
    }

    private URI address(String path) {
        return URI.create("http://127.0.0.1:" + port + "/" + path);
    }

    /** Sends a request and returns the body; empty if there is no successful answer, as during a failover. */
    private Optional<String> ask(HttpRequest.Builder request) {
        try {
            var answer =
                    http.send(request.timeout(Duration.ofSeconds(5)).build(), HttpResponse.BodyHandlers.ofString());
            return answer.statusCode() == OK ? Optional.of(answer.body()) : Optional.empty();
        } catch (IOException unanswered) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        http.shutdownNow();
    }
}

package io.genericark.store.s3;

import io.genericark.http.Http;
import io.genericark.store.aws.AwsEnvironment;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** S3 in memory, without a socket. Writes keep their conditions, as S3 documents them, unless {@link #ignoresConditions} is set. */
public final class FakeS3 implements Http {
    static final Instant NOW = Instant.parse("2026-12-24T12:00:00Z");

    /** Answers a write in its own way; {@code done} does what a healthy service does. */
    interface Fault {
        Answer answer(Done done) throws IOException, InterruptedException;
    }

    interface Done {
        Answer get();
    }

    final List<Request> requests = new CopyOnWriteArrayList<>();
    final Queue<Fault> faultsOfWrites = new ConcurrentLinkedQueue<>();
    public volatile boolean ignoresConditions;

    /** What a write must name in {@code If-Match}, given the ETag of the object. */
    public volatile UnaryOperator<String> expectedTag = tag -> tag;

    private final Map<URI, Answer> objects = new HashMap<>();

    /** A node that finds everything in variables, and reaches nothing but this. */
    public AwsEnvironment environment() {
        Map<String, String> variables =
                Map.of("AWS_ACCESS_KEY_ID", "AKIATEST", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_REGION", "eu-west-1");
        return new AwsEnvironment(variables, Path.of("/nowhere"), () -> NOW, this);
    }

    @Override
    public Answer send(Request request) throws IOException, InterruptedException {
        requests.add(request);
        Fault fault = request.method().equals("PUT") ? faultsOfWrites.poll() : null;
        return fault == null ? perform(request) : fault.answer(() -> perform(request));
    }

    private synchronized Answer perform(Request request) {
        Answer now = objects.get(request.url());
        Map<String, String> headers = request.headers();
        String known = headers.getOrDefault("if-match", headers.getOrDefault("if-none-match", ""));
        boolean isSame = now != null && now.header("etag").equals(Optional.of(known));
        if (request.method().equals("GET")) {
            return now == null ? error(404, "NoSuchKey") : isSame ? new Answer(304, Map.of(), body("")) : now;
        }
        if (!ignoresConditions) {
            if (headers.containsKey("if-match") && now == null) {
                return error(404, "NoSuchKey");
            }
            if (now != null
                    && !expectedTag.apply(now.header("etag").orElseThrow()).equals(headers.get("if-match"))) {
                return error(412, "PreconditionFailed");
            }
        }
        Map<String, String> tag = Map.of("etag", "\"" + UUID.nameUUIDFromBytes(array(request.body())) + "\"");
        objects.put(request.url(), new Answer(200, tag, request.body()));
        return new Answer(200, tag, body(""));
    }

    static Answer error(int status, String code) {
        return new Answer(status, Map.of("server", "Fake"), body("<Error><Code>" + code + "</Code></Error>"));
    }

    static ByteBuffer body(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    private static byte[] array(ByteBuffer bytes) {
        byte[] array = new byte[bytes.remaining()];
        bytes.get(bytes.position(), array);
        return array;
    }

    @Override
    public void renewConnections() {}

    @Override
    public void close() {}
}

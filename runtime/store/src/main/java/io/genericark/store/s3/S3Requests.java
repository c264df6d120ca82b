package io.genericark.store.s3;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.http.Http;
import io.genericark.store.aws.AwsAccessException;
import io.genericark.store.aws.AwsEnvironment;
import io.genericark.store.aws.Credentials;
import io.genericark.store.aws.CurrentCredentials;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Signs requests for one object, sends each once, and says what the answer means. Thread-safe; blocks. */
final class S3Requests {
    /** How long a request may be under way, longer than anybody waits for it: it may still be done. */
    private static final Duration LIFETIME = Duration.ofSeconds(10);

    private final S3Address address;
    private final AwsEnvironment environment;
    private final CurrentCredentials credentials;
    private final S3Problems problems;
    private volatile @Nullable S3Target known;
    private volatile String service = "the service";
    private volatile @Nullable S3Error lastError;

    S3Requests(S3Address address, AwsEnvironment environment) {
        this.address = address;
        this.environment = environment;
        this.credentials = new CurrentCredentials(environment, address.profile());
        this.problems = new S3Problems(address, environment.clock());
    }

    /**
     * Sends one request.
     *
     * @param method GET or PUT
     * @param given headers such as the given, by their names in lower case
     */
    Reply send(String method, Map<String, String> given, ByteBuffer body) {
        try {
            return send(method, given, body, target());
        } catch (AwsAccessException e) {
            return new Reply.Open(e.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Reply.Open(
                    Diagnostic.error(Message.of("the request was interrupted"), Message.EMPTY, Message.EMPTY));
        }
    }

    private Reply send(String method, Map<String, String> given, ByteBuffer body, S3Target target)
            throws AwsAccessException, InterruptedException {
        try {
            Credentials used = credentials.get();
            Http.Answer answer = send(method, given, body, target, used);
            if (isDone(answer)) {
                return new Reply.Done(answer);
            }
            S3Error error = S3Error.of(answer);
            Credentials others = error.isAboutCredentials() ? credentials.insteadOf(used) : used;
            if (!others.equals(used)) {
                used = others;
                answer = send(method, given, body, target, used);
                error = S3Error.of(answer);
            }
            return isDone(answer) ? new Reply.Done(answer) : judge(method, target, used, error);
        } catch (IOException e) {
            return new Reply.Open(problems.unanswered(method, target, e));
        }
    }

    /** Where the requests go; empty until a request has found that out. */
    Optional<S3Target> knownTarget() {
        return Optional.ofNullable(known);
    }

    /** Where the requests go. That is resolved at the first request, because it may need the metadata service. */
    private S3Target target() throws AwsAccessException, InterruptedException {
        S3Target target = known;
        if (target == null) {
            target = S3Target.of(address, environment);
            known = target;
        }
        return target;
    }

    private Http.Answer send(
            String method, Map<String, String> given, ByteBuffer body, S3Target target, Credentials used)
            throws IOException, InterruptedException {
        Map<String, String> headers = SigV4.sign(
                method,
                target.url(),
                given,
                body,
                used,
                target.region(),
                environment.clock().instant());
        Http.Answer answer = environment.http().send(new Http.Request(method, target.url(), headers, body, LIFETIME));
        service = answer.header("server").map(name -> name + " at ").orElse("")
                + target.url().getAuthority();
        return answer;
    }

    /** The service's name for messages, such as {@code MinIO at minio.example:9000}. */
    String service() {
        return service;
    }

    Optional<S3Error> lastError() {
        return Optional.ofNullable(lastError);
    }

    private static boolean isDone(Http.Answer answer) {
        return answer.status() == 200 || answer.status() == 304;
    }

    private Reply judge(String method, S3Target target, Credentials used, S3Error error) {
        if (error.status() == 412) {
            return new Reply.OtherVersion();
        }
        if (error.isMissingObject()) {
            return new Reply.Missing();
        }
        lastError = error;
        return error.isPassing()
                ? new Reply.Open(problems.passing(method, target, error))
                : new Reply.Refused(problems.refused(method, target, used, error));
    }
}

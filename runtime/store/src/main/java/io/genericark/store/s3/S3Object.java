package io.genericark.store.s3;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.http.Http;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.StampedContent;
import io.genericark.store.WriteAnswer;
import io.genericark.store.aws.AwsEnvironment;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An object in S3, written with {@code If-Match} and {@code If-None-Match}. Thread-safe.
 *
 * <p>A request that is slow or fails is sent again, while the first one may still be done. If the condition no longer holds then, the object
 * is read: its stamps tell whether an earlier attempt has done it.
 *
 * <p>Ceph's gateway and some other services send an ETag in quotes, but accept it only without. The first replacement that succeeds decides the
 * form. Quotes are left out only after the service has refused them over an unchanged object.
 */
public final class S3Object implements SharedObject {
    private static final int ATTEMPTS_IN_TIME = 4;
    private static final ByteBuffer NO_BODY = ByteBuffer.allocate(0);

    private final S3Address address;
    private final AwsEnvironment environment;
    private final S3Requests requests;
    private final Attempts attempts;
    private final S3Problems problems;
    private final Duration within;
    private volatile ReadAnswer.@Nullable Found last;
    private volatile @Nullable TagForm accepted;

    /** How {@code If-Match} names an ETag. */
    private enum TagForm {
        AS_RECEIVED,
        BARE
    }

    /**
     * Sends nothing yet.
     *
     * @param within the longest time that a call may take
     */
    public S3Object(S3Address address, AwsEnvironment environment, Duration within) {
        this(address, environment, within, within.dividedBy(ATTEMPTS_IN_TIME));
    }

    S3Object(S3Address address, AwsEnvironment environment, Duration within, Duration repeatAfter) {
        this.address = address;
        this.environment = environment;
        this.requests = new S3Requests(address, environment);
        this.attempts = new Attempts(repeatAfter, () -> environment.http().renewConnections());
        this.problems = new S3Problems(address, environment.clock());
        this.within = within;
    }

    @Override
    public String location() {
        return address.uri();
    }

    /** What the service calls itself, and its host, as far as it has answered. */
    public String service() {
        return requests.service();
    }

    /** Status and code of the last error that the service has answered. Names no account or resource. */
    public Optional<String> lastError() {
        return requests.lastError()
                .map(it -> "HTTP " + it.status() + (it.code().matches("[A-Za-z.]+") ? " " + it.code() : ""));
    }

    @Override
    public ReadAnswer read() {
        return read(end());
    }

    @Override
    public WriteAnswer create(ByteBuffer content) {
        return write(Map.of("if-none-match", "*"), StampedContent.first(content), end());
    }

    @Override
    public WriteAnswer replace(String version, ByteBuffer content) {
        long end = end();
        StampedContent stamped = StampedContent.over(version, content);
        TagForm known = accepted;
        WriteAnswer answer = replace(version, known == null ? TagForm.AS_RECEIVED : known, stamped, end);
        return known == null && answer instanceof WriteAnswer.Conflict && wasLastRead(version)
                ? replace(version, TagForm.BARE, stamped, end)
                : answer;
    }

    private WriteAnswer replace(String version, TagForm form, StampedContent stamped, long end) {
        String tag = StampedContent.compared(version);
        WriteAnswer answer =
                write(Map.of("if-match", form == TagForm.BARE ? tag.replace("\"", "") : tag), stamped, end);
        if (answer instanceof WriteAnswer.Written) {
            accepted = form;
        }
        return answer;
    }

    /** Whether the last read has found this version. A write is answered with a conflict only after such a read. */
    private boolean wasLastRead(String version) {
        ReadAnswer.Found found = last;
        return found != null && found.version().equals(version);
    }

    private long end() {
        return System.nanoTime() + within.toNanos();
    }

    /** Reads the object, conditionally if it was read before, so that unchanged content is not transferred again. */
    private ReadAnswer read(long end) {
        ReadAnswer.Found before = last;
        Map<String, String> unlessSame =
                before == null ? Map.of() : Map.of("if-none-match", StampedContent.compared(before.version()));
        Attempts.Outcome outcome = attempts.run(() -> requests.send("GET", unlessSame, NO_BODY), end);
        return switch (reply("GET", outcome)) {
            case Reply.Done done when before != null && done.answer().status() == 304 -> again(before);
            case Reply.Done done -> found(done.answer());
            case Reply.Missing missing -> new ReadAnswer.Missing();
            case Reply.OtherVersion unexpected -> new ReadAnswer.Unreachable(foreign());
            case Reply.Refused refused -> new ReadAnswer.Unreachable(refused.problem());
            case Reply.Open open -> new ReadAnswer.Unreachable(open.problem());
        };
    }

    private ReadAnswer found(Http.Answer answer) {
        Optional<StampedContent> content = StampedContent.read(answer.body());
        Optional<String> tag = answer.header("etag");
        if (content.isEmpty() || tag.isEmpty()) {
            return new ReadAnswer.Unreachable(foreign());
        }
        ReadAnswer.Found found = new ReadAnswer.Found(
                content.get().version(tag.get()), content.get().content());
        last = found;
        return again(found);
    }

    /** A copy of an answer with its own buffer, because reading a buffer moves its position. */
    private static ReadAnswer.Found again(ReadAnswer.Found found) {
        return new ReadAnswer.Found(found.version(), found.content().duplicate());
    }

    private Diagnostic foreign() {
        return Diagnostic.error(
                Message.of("{} cannot be used", address.uri()),
                Message.of("it was not written by Generic ARK"),
                Message.of("name another key in the configuration, or delete the object if it is not needed"));
    }

    private WriteAnswer write(Map<String, String> condition, StampedContent stamped, long end) {
        ByteBuffer bytes = stamped.bytes();
        Map<String, String> headers = headersOfWrite(condition, bytes);
        Attempts.Outcome outcome = attempts.run(() -> requests.send("PUT", headers, bytes), end);
        return switch (reply("PUT", outcome)) {
            case Reply.Done done -> written(done.answer(), stamped, end);
            case Reply.OtherVersion other -> ownOrOther(stamped, end);
            case Reply.Missing missing -> new WriteAnswer.Missing();
            // An earlier attempt may have been accepted before the reason to refuse this one arose.
            case Reply.Refused refused when outcome.sent() > 1 -> new WriteAnswer.Unknown(refused.problem());
            case Reply.Refused refused -> new WriteAnswer.Denied(refused.problem());
            case Reply.Open open -> new WriteAnswer.Unknown(open.problem());
        };
    }

    /** The headers of a write. They include a checksum, without which a bucket with a retention period refuses it. */
    private Map<String, String> headersOfWrite(Map<String, String> condition, ByteBuffer body) {
        Map<String, String> headers = new HashMap<>(condition);
        headers.put("content-md5", md5(body));
        address.encryption().ifPresent(encryption -> {
            headers.put("x-amz-server-side-encryption", encryption.algorithm());
            encryption.kmsKey().ifPresent(key -> headers.put("x-amz-server-side-encryption-aws-kms-key-id", key));
        });
        return headers;
    }

    private static String md5(ByteBuffer body) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(body.duplicate());
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("the Java runtime has no MD5", e);
        }
    }

    /** The answer for an accepted write. Without an ETag it reads the object, because some services send the ETag only then. */
    private WriteAnswer written(Http.Answer answer, StampedContent stamped, long end) {
        Optional<String> tag = answer.header("etag");
        return tag.isPresent() ? new WriteAnswer.Written(stamped.version(tag.get())) : ownOrOther(stamped, end);
    }

    private WriteAnswer ownOrOther(StampedContent written, long end) {
        return switch (read(end)) {
            case ReadAnswer.Found found when written.isOf(found.version()) -> new WriteAnswer.Written(found.version());
            case ReadAnswer.Found found
            when written.isBefore(found.version()) -> new WriteAnswer.Written(written.version("\"replaced\""));
            case ReadAnswer.Found found -> new WriteAnswer.Conflict();
            case ReadAnswer.Missing missing -> new WriteAnswer.Missing();
            case ReadAnswer.Unreachable unreachable -> new WriteAnswer.Unknown(unreachable.problem());
        };
    }

    private Reply reply(String method, Attempts.Outcome outcome) {
        return outcome.reply().isPresent()
                ? outcome.reply().get()
                : new Reply.Open(problems.silent(method, requests.knownTarget(), outcome.sent(), within));
    }

    @Override
    public void close() {
        environment.http().close();
    }
}

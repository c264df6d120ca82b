package io.genericark.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.http.Http;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.SharedObjectContract;
import io.genericark.store.WriteAnswer;
import io.genericark.store.aws.Credentials;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.UnknownHostException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3ObjectTest extends SharedObjectContract {
    private static final Duration LONG = Duration.ofMinutes(1);
    private static final S3Address ADDRESS =
            new S3Address("bucket", "ark/prod", Optional.empty(), Optional.empty(), Optional.empty());

    private final FakeS3 s3 = new FakeS3();

    @Override
    protected SharedObject client() {
        return new S3Object(ADDRESS, s3.environment(), LONG);
    }

    private SharedObject hasty() {
        return new S3Object(ADDRESS, s3.environment(), LONG, Duration.ofMillis(10));
    }

    @Test
    void aWriteHasASignedChecksumAndTheEncryptionOfItsAddress() throws Exception {
        var encryption = Optional.of(new S3Address.Encryption("aws:kms", Optional.of("alias/ark")));
        var address =
                new S3Address("bucket", "ark/prod", Optional.empty(), Optional.empty(), Optional.empty(), encryption);
        try (var object = new S3Object(address, s3.environment(), LONG)) {
            written(object.create(bytes("once")));
            found(object);
        }
        var write = s3.requests.getFirst();
        var md5 = MessageDigest.getInstance("MD5");
        md5.update(write.body().duplicate());
        assertThat(write.headers())
                .containsEntry("content-md5", Base64.getEncoder().encodeToString(md5.digest()))
                .containsEntry("x-amz-server-side-encryption", "aws:kms")
                .containsEntry("x-amz-server-side-encryption-aws-kms-key-id", "alias/ark");
        assertThat(write.headers().get("authorization")).contains("SignedHeaders=content-md5;");
        assertThat(s3.requests.getLast().headers())
                .as("S3 refuses it in a read")
                .doesNotContainKey("x-amz-server-side-encryption");
    }

    @Test
    void aSlowWriteIsSentAgainAndTheFirstOneMayStillArrive() {
        CountDownLatch secondIsThere = new CountDownLatch(1);
        s3.faultsOfWrites.add(done -> {
            secondIsThere.await();
            return done.get();
        });
        s3.faultsOfWrites.add(done -> {
            secondIsThere.countDown();
            return done.get();
        });
        String version = written(hasty().create(bytes("once")));
        assertThat(found(open())).isEqualTo(new ReadAnswer.Found(version, bytes("once")));
    }

    @Test
    void aWriteWhoseAnswerWasLostIsRecognised() {
        s3.faultsOfWrites.add(done -> {
            done.get();
            throw new IOException("connection reset");
        });
        String version = written(open().create(bytes("once")));
        assertThat(found(open()).version()).isEqualTo(version);
        assertThat(s3.requests).extracting(request -> request.method()).startsWith("PUT", "PUT", "GET");
    }

    @Test
    void aWriteWhoseAnswerWasLostIsRecognisedAlsoAfterItWasReplaced() {
        s3.faultsOfWrites.add(done -> {
            done.get();
            SharedObject other = open();
            other.replace(found(other).version(), bytes("next"));
            throw new IOException("connection reset");
        });
        SharedObject object = open();
        String version = written(object.create(bytes("first")));
        assertThat(object.replace(version, bytes("late"))).isInstanceOf(WriteAnswer.Conflict.class);
        assertThat(text(found(object))).isEqualTo("next");
    }

    @ParameterizedTest
    @CsvSource({"409, ConditionalRequestConflict", "500, InternalError", "503, SlowDown", "400, RequestTimeout"})
    void aPassingErrorIsTriedAgain(int status, String code) {
        s3.faultsOfWrites.add(done -> FakeS3.error(status, code));
        written(open().create(bytes("content")));
    }

    @Test
    void aRefusalAfterALostAnswerLeavesTheOutcomeUnknown() {
        s3.faultsOfWrites.add(done -> {
            done.get();
            throw new IOException("connection reset");
        });
        s3.faultsOfWrites.add(done -> FakeS3.error(403, "AccessDenied"));
        assertThat(open().create(bytes("content"))).isInstanceOf(WriteAnswer.Unknown.class);
    }

    @Test
    void withoutAnAnswerInTimeTheOutcomeIsUnknown() {
        CountDownLatch over = new CountDownLatch(1);
        s3.faultsOfWrites.add(done -> {
            over.await();
            return done.get();
        });
        Duration within = Duration.ofMillis(20);
        WriteAnswer answer = new S3Object(ADDRESS, s3.environment(), within, LONG).create(bytes("content"));
        over.countDown();
        assertThat(answer).isInstanceOf(WriteAnswer.Unknown.class);
        assertThat(((WriteAnswer.Unknown) answer).problem().why()).isEqualTo("no answer within 20 ms to 1 attempt");
    }

    @Test
    void whatHasNotChangedIsNotReadAgain() {
        SharedObject object = open();
        written(object.create(bytes("content")));
        ReadAnswer.Found first = found(object);
        assertThat(found(object)).isEqualTo(first);
        assertThat(s3.requests.getLast().headers())
                .containsEntry("if-none-match", first.version().replaceFirst(" .*", ""));
    }

    @Test
    void anObjectOfSomebodyElseIsRefused() throws Exception {
        S3Target target = S3Target.of(ADDRESS, s3.environment());
        s3.send(new Http.Request(
                "PUT", target.url(), Map.of(), bytes("a long text of somebody else ".repeat(9)), LONG));
        assertThat(((ReadAnswer.Unreachable) open().read()).problem().why()).contains("not written by Generic ARK");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "301 | <Code>PermanentRedirect</Code><Region>us-west-2</Region>"
                        + " | in the region us-west-2, not in eu-west-1 | s3://bucket/ark/prod?region=us-west-2",
                "400 | <Code>AuthorizationHeaderMalformed</Code><Message>the region 'eu-west-1' is wrong</Message>"
                        + "<Region>us-west-2</Region> | in the region us-west-2 | ?region=us-west-2",
                "403 | <Code>RequestTimeTooSkewed</Code><ServerTime>2026-12-24T12:20:00Z</ServerTime>"
                        + " | the clock of this node is wrong: it is 20 minutes slow | timedatectl",
                "403 | <Code>AccessDenied</Code><Message>User: arn:aws:sts::1:assumed-role/ark/i-1 is not authorized to perform:"
                        + " s3:PutObject on resource: \"arn:aws:s3:::bucket/ark/prod\" because no identity-based policy allows the"
                        + " s3:PutObject action</Message> | role/ark/i-1 may not use s3:PutObject"
                        + " | allow s3:PutObject on arn:aws:s3:::bucket/ark/prod",
                "403 | <Code>AccessDenied</Code><Message>Access Denied</Message>"
                        + " | AKIATEST from the variable AWS_ACCESS_KEY_ID may not use s3:PutObject"
                        + " | allow s3:PutObject on arn:aws:s3:::bucket/ark/prod",
                "403 | <Code>InvalidAccessKeyId</Code> | AKIATEST from the variable AWS_ACCESS_KEY_ID is not accepted | renew",
                "404 | <Code>NoSuchBucket</Code> | there is no bucket bucket | create it",
                "501 | <Code>NotImplemented</Code><Header>If-Match</Header> | does not support conditional writes | Amazon S3",
                "400 | <Code>InvalidRequest</Code><Message>Odd</Message> | 400 InvalidRequest: Odd | check",
                "401 | <html><body>Log in<br></body></html> | 401 | check",
            })
    void aRefusalNamesTheCauseAndTheNextStep(int status, String document, String why, String next) {
        String text = document.startsWith("<html") ? document : "<Error>" + document + "</Error>";
        s3.faultsOfWrites.add(done -> new Http.Answer(status, Map.of(), FakeS3.body(text)));
        WriteAnswer answer = open().create(bytes("content"));
        assertThat(answer).isInstanceOf(WriteAnswer.Denied.class);
        Diagnostic problem = ((WriteAnswer.Denied) answer).problem();
        assertThat(problem.what()).isEqualTo("s3://bucket/ark/prod cannot be written");
        assertThat(problem.why()).contains(why);
        assertThat(problem.next()).contains(next);
    }

    @ParameterizedTest
    @CsvSource({
        "http://s3.example:9000, s3.example:9000",
        "https://s3.example, s3.example:443",
        "http://[fd00::1], [fd00::1]:80"
    })
    void adviceAboutAServerOfYourOwnNamesItsHostAndPortAndNothingOfAws(URI endpoint, String server) {
        var problems = new S3Problems(ADDRESS, () -> FakeS3.NOW);
        var target = new S3Target(endpoint.resolve("/bucket/ark/prod"), "us-east-1");
        var keys = new Credentials("K", "s", Optional.empty(), Optional.empty(), "store-keys");
        assertThat(Stream.of(
                        problems.unanswered("GET", target, new ConnectException()),
                        problems.unanswered("GET", target, new UnknownHostException()),
                        problems.silent("GET", Optional.of(target), 1, LONG),
                        problems.passing("GET", target, S3Error.of(FakeS3.error(503, "SlowDown"))),
                        problems.refused("GET", target, keys, S3Error.of(FakeS3.error(403, "InvalidAccessKeyId"))),
                        problems.refused(
                                "GET", target, keys, S3Error.of(FakeS3.error(400, "AuthorizationHeaderMalformed")))))
                .allSatisfy(problem ->
                        assertThat(problem.next()).contains(server).doesNotContain("VPC", "aws", "instance"));
    }

    @Test
    void anInterfaceEndpointBelongsToAws() {
        var target = new S3Target(URI.create("https://bucket.vpce-1.s3.eu-west-1.vpce.amazonaws.com/b/k"), "eu-west-1");
        assertThat(new S3Problems(ADDRESS, () -> FakeS3.NOW)
                        .unanswered("GET", target, new ConnectException())
                        .next())
                .contains("VPC");
    }

    @Test
    void aMissingObjectIsMissingAlsoWithoutThePermissionToListTheBucket() {
        S3Error error = S3Error.of(new Http.Answer(403, Map.of(), FakeS3.body("""
                <Error><Code>AccessDenied</Code><Message>User: arn:aws:iam::1:user/u is not authorized to perform: \
                s3:ListBucket on resource: "arn:aws:s3:::bucket"</Message></Error>""")));
        assertThat(error.isMissingObject()).isTrue();
    }
}

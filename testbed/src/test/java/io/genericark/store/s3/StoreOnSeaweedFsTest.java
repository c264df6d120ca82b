package io.genericark.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.http.JdkHttp;
import io.genericark.keys.ClusterKeys;
import io.genericark.keys.KeyFileText;
import io.genericark.process.FileAccess;
import io.genericark.store.NewStore;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.WriteAnswer;
import io.genericark.store.aws.AwsEnvironment;
import io.genericark.store.objects.ConditionCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store against an S3 server that others wrote, which checks signatures and conditions by itself. */
@Tag("long")
class StoreOnSeaweedFsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @TempDir
    private Path secrets;

    @Test
    void aServerOfYourOwnIsTheThirdVote(@TempDir Path data) throws Exception {
        var server = new SeaweedFs(data);
        try (server;
                var a = client(server, LONG);
                var b = client(server, LONG)) {
            server.createBucket();
            writeKeys("aws_access_key_id = " + SeaweedFs.KEY + "\naws_secret_access_key = wrong\n");
            assertThat(problem(a).why()).contains("store-keys is not accepted");

            writeKeys("aws_access_key_id = " + SeaweedFs.KEY + "\naws_secret_access_key = " + SeaweedFs.SECRET + "\n");
            assertThat(a.read()).as("with the corrected key").isInstanceOf(ReadAnswer.Missing.class);
            var keys = ClusterKeys.of(KeyFileText.random().keys());
            assertThat(NewStore.make(a, keys, UUID.randomUUID(), Optional.empty()))
                    .isEmpty();
            assertThat(ConditionCheck.problem(a)).isEmpty();

            var printed = Files.writeString(secrets.resolve("printed"), """
                    {"Version": 1, "AccessKeyId": "%s", "SecretAccessKey": "%s"}""".formatted(SeaweedFs.KEY, SeaweedFs.SECRET));
            writeKeys("credential_process = /bin/cat \"" + printed + "\"\n");
            oneOfTwoWritersWins(a, b);
        }
        try (var late = client(server, Duration.ofSeconds(10))) {
            assertThat(problem(late).next()).contains(server.endpoint().getAuthority());
        }
    }

    private static void oneOfTwoWritersWins(SharedObject a, SharedObject b) throws Exception {
        try (var threads = Executors.newFixedThreadPool(2)) {
            for (int round = 0; round < 50; round++) {
                var seen = version(b);
                var byA = threads.submit(() -> a.replace(seen, UTF_8.encode("a")));
                var byB = threads.submit(() -> b.replace(seen, UTF_8.encode("b")));
                assertThat(List.of(byA.get(), byB.get()))
                        .as("round %s", round)
                        .containsExactlyInAnyOrder(new WriteAnswer.Written(version(a)), new WriteAnswer.Conflict());
            }
        }
    }

    private SharedObject client(SeaweedFs server, Duration within) {
        var variables = Map.of("AWS_EC2_METADATA_DISABLED", "true");
        var environment =
                new AwsEnvironment(variables, secrets, Clock.systemUTC(), new LoopbackHttp(new JdkHttp(variables)));
        var address = new S3Address(
                SeaweedFs.BUCKET, "office", Optional.empty(), Optional.of(server.endpoint()), Optional.empty());
        return new S3Object(address, environment.withSecrets(secrets), within);
    }

    private void writeKeys(String text) throws IOException {
        FileAccess.CURRENT.setMode(Files.writeString(secrets.resolve("store-keys"), text), "rw-------");
    }

    private static String version(SharedObject object) {
        var answer = object.read();
        assertThat(answer).isInstanceOf(ReadAnswer.Found.class);
        return ((ReadAnswer.Found) answer).version();
    }

    private static Diagnostic problem(SharedObject object) {
        var answer = object.read();
        assertThat(answer).isInstanceOf(ReadAnswer.Unreachable.class);
        return ((ReadAnswer.Unreachable) answer).problem();
    }
}

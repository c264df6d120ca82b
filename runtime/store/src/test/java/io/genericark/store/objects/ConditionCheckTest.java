package io.genericark.store.objects;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.WriteAnswer;
import io.genericark.store.s3.FakeS3;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConditionCheckTest {
    private static final ByteBuffer CONTENT = StandardCharsets.UTF_8.encode("content");

    private final FakeS3 s3 = new FakeS3();

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"s3://my-bucket/ark/prod", "."})
    void aServiceThatKeepsItsConditionsPassesAndTheObjectKeepsItsContent(String address) throws Exception {
        try (SharedObject object = open(address)) {
            object.create(CONTENT);
            assertThat(ConditionCheck.problem(object)).isEmpty();
            assertThat(((ReadAnswer.Found) object.read()).content()).isEqualTo(CONTENT);
        }
    }

    @Test
    void aServiceThatIgnoresThemIsRefusedByName() throws Exception {
        s3.ignoresConditions = true;
        try (SharedObject object = open("s3://my-bucket/ark/prod?endpoint=https://objects.example")) {
            object.create(CONTENT);
            assertThat(ConditionCheck.problem(object)).hasValueSatisfying(problem -> {
                assertThat(problem.why()).startsWith("objects.example accepted a write over another version");
                assertThat(problem.next()).contains("Amazon S3");
            });
        }
    }

    @Test
    void aServiceThatRefusesEveryReplacementIsRefusedByName() throws Exception {
        s3.expectedTag = _ -> "nothing fits";
        try (SharedObject object = open("s3://my-bucket/ark/prod?endpoint=https://objects.example")) {
            object.create(CONTENT);
            assertThat(ConditionCheck.problem(object))
                    .hasValueSatisfying(problem -> assertThat(problem.why())
                            .isEqualTo("objects.example refused a write over the version that it has"));
        }
    }

    @Test
    void aServiceThatWantsItsETagsWithoutQuotesPassesAndEveryNodeCanWriteIt() throws Exception {
        s3.expectedTag = tag -> tag.replace("\"", "");
        try (SharedObject object = open("s3://my-bucket/ark/prod");
                SharedObject other = open("s3://my-bucket/ark/prod")) {
            object.create(CONTENT);
            assertThat(ConditionCheck.problem(object)).isEmpty();
            String version = ((ReadAnswer.Found) other.read()).version();
            assertThat(other.replace(version, CONTENT)).isInstanceOf(WriteAnswer.Written.class);
            assertThat(object.replace(version, CONTENT)).isInstanceOf(WriteAnswer.Conflict.class);
        }
    }

    private SharedObject open(String address) throws StoreAddressException {
        return SharedObjects.open(StoreAddress.parse(address, directory), s3::environment, Duration.ofMinutes(1));
    }
}

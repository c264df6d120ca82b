package io.genericark.store.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.store.aws.AwsEnvironment;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only URLs are built here; nothing is sent to them. */
class S3TargetTest {

    @ParameterizedTest
    @CsvSource(
            nullValues = "-",
            value = {
                "bucket, eu-west-1,     -,                          https://bucket.s3.eu-west-1.amazonaws.com/ark/a%40b",
                "my.bucket, eu-west-1,  -,                          https://s3.eu-west-1.amazonaws.com/my.bucket/ark/a%40b",
                "bucket, cn-north-1,    -,                          https://bucket.s3.cn-north-1.amazonaws.com.cn/ark/a%40b",
                "bucket, us-gov-west-1, AWS_USE_FIPS_ENDPOINT,      https://bucket.s3-fips.us-gov-west-1.amazonaws.com/ark/a%40b",
                "bucket, eu-west-1,     AWS_USE_DUALSTACK_ENDPOINT, https://bucket.s3.dualstack.eu-west-1.amazonaws.com/ark/a%40b",
            })
    void theUrlFollowsBucketRegionAndVariables(String bucket, String region, String variable, String url)
            throws Exception {
        Map<String, String> variables = variable == null ? Map.of() : Map.of(variable, "true");
        assertThat(target(bucket, Optional.of(region), variables)).isEqualTo(new S3Target(URI.create(url), region));
    }

    @Test
    void anotherServiceIsNamedByVariablesTheMoreSpecialOneFirst() throws Exception {
        Map<String, String> variables = new HashMap<>(Map.of("AWS_ENDPOINT_URL", "http://127.0.0.1:1/base/"));
        assertThat(target("bucket", Optional.empty(), variables))
                .isEqualTo(new S3Target(URI.create("http://127.0.0.1:1/base/bucket/ark/a%40b"), "us-east-1"));
        variables.put("AWS_ENDPOINT_URL_S3", "http://127.0.0.1:2");
        variables.put("AWS_DEFAULT_REGION", "eu-west-1");
        assertThat(target("bucket", Optional.empty(), variables))
                .isEqualTo(new S3Target(URI.create("http://127.0.0.1:2/bucket/ark/a%40b"), "eu-west-1"));
    }

    private static S3Target target(String bucket, Optional<String> region, Map<String, String> variables)
            throws Exception {
        S3Address address = new S3Address(bucket, "ark/a@b", region, Optional.empty(), Optional.empty());
        return S3Target.of(address, new AwsEnvironment(variables, Path.of("/nowhere"), () -> FakeS3.NOW, new FakeS3()));
    }
}

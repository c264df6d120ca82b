package io.genericark.aws.calls;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.useragent.BusinessMetricFeatureId;

/**
 * Marks a refusal by AWS, as a suppressed exception: the request was signed with keys that take precedence over the instance profile. Its
 * message says where they come from.
 */
final class KeySource extends Exception {

    private static final long serialVersionUID = 1L;

    private KeySource(String where) {
        super(where);
    }

    static Optional<String> of(Throwable refusal) {
        return Arrays.stream(refusal.getSuppressed())
                .filter(KeySource.class::isInstance)
                .map(source -> String.valueOf(source.getMessage()))
                .findFirst();
    }

    /** Marks the refusals of a client that has these credentials. */
    record Marker(AwsCredentialsProvider credentials) implements ExecutionInterceptor {

        @Override
        public Throwable modifyException(Context.FailedExecution context, ExecutionAttributes attributes) {
            Throwable failure = context.exception();
            if (failure instanceof AwsServiceException refusal && AwsErrors.rejectsCredentials(refusal)) {
                try {
                    credentials
                            .resolveCredentials()
                            .providerName()
                            .flatMap(Marker::describe)
                            .ifPresent(where -> failure.addSuppressed(new KeySource(where)));
                } catch (SdkException gone) {
                    failure.addSuppressed(gone);
                }
            }
            return failure;
        }

        /** @param providers the SDK's codes of the steps that have led to the keys, separated by commas */
        private static Optional<String> describe(String providers) {
            List<String> codes = List.of(providers.split(",", -1));
            if (codes.contains(BusinessMetricFeatureId.CREDENTIALS_PROFILE.value())) {
                return Optional.of("the AWS profile of this node's user (~/.aws/credentials, or what AWS_PROFILE and"
                        + " AWS_SHARED_CREDENTIALS_FILE name)");
            }
            if (codes.contains(BusinessMetricFeatureId.CREDENTIALS_PROFILE_PROCESS.value())) {
                return Optional.of("the credential_process of this node's AWS profile");
            }
            return codes.contains(BusinessMetricFeatureId.CREDENTIALS_ENV_VARS.value())
                    ? Optional.of("AWS_ACCESS_KEY_ID in this node's environment")
                    : Optional.empty();
        }
    }
}
